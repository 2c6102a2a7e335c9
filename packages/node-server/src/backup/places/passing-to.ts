import type { Place } from "./port.ts";

/** Returns the place as a plain object, so that a wrapper can replace some of its methods. */
export function passingTo(place: Place): Place {
  return {
    address: place.address,
    failsIfGone: place.failsIfGone,
    put: (name, data) => place.put(name, data),
    get: (name) => place.get(name),
    list: (folder, after) => place.list(folder, after),
    remove: (names) => place.remove(names),
    sweep: (before) => place.sweep(before),
    sharesDiskWith: async (folder) => (await place.sharesDiskWith?.(folder)) ?? false,
  };
}
