import { createContext } from "preact";

/** The title of the nearest screen or panel, by which a placeholder says what is loading. */
export const PendingName = createContext("");
