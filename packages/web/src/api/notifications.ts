// Notifications of the device. Phones show them only through a service worker, which does nothing else here.

export const canNotify =
  "Notification" in globalThis &&
  "serviceWorker" in navigator &&
  "showNotification" in ServiceWorkerRegistration.prototype;

/** Asks the person for permission. @returns whether notifications can be shown now */
export async function allowNotifications(): Promise<boolean> {
  try {
    if ((await Notification.requestPermission()) !== "granted") return false;
    await navigator.serviceWorker.register("/notifications.js");
    return true;
  } catch (cause) {
    console.warn("notifications could not be switched on", cause);
    return false;
  }
}

/** @param tag notifications with the same tag replace each other, so that two tabs show one */
export async function notifyDevice(title: string, tag: string): Promise<void> {
  if (!canNotify || Notification.permission !== "granted") return;
  const worker = await navigator.serviceWorker.ready;
  await worker.showNotification(title, { tag, icon: "/icon-192.png" });
}
