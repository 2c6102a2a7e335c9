// A supervisor tells a slow start from a hung one by these counts. They cover all stores of this process.

export const storageActivity: { bytesRead: number; snapshotBytesWritten: number } = {
  bytesRead: 0,
  snapshotBytesWritten: 0,
};
