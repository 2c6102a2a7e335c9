// The archive's files, for programs that read a stopped node's data or a backup.
export { ARCHIVE_FOLDER, ArchiveFolder } from "../segments/archive-folder.ts";
export { fileNameOf, type SegmentName } from "../segments/segment-file.ts";
