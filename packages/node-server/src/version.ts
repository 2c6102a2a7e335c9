/** This is the release of the program. package.json has the same number. */
export const VERSION = "2.1.0";
