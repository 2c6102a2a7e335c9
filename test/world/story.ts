// A story opens a `Site`, types commands at its machines, breaks something, and ends with `settle` and `audit`.
// stories/fire.ts is an example, lives/faults.ts shows how to break things, and `npm run trial -- world --stories WORDS` plays one.
export interface Story {
  readonly title: string;
  readonly tell: () => Promise<void>;
  /** Whether the gate runs it. */
  readonly isMain: boolean;
}

/** The files in stories/ fill this when they are imported. */
export const stories: Story[] = [];

/** Declares a short test, which gets a world of its own. */
export function story(title: string, tell: Story["tell"]): void {
  stories.push({ title, tell, isMain: false });
}

/** Declares a story that the gate runs too. */
export function mainStory(title: string, tell: Story["tell"]): void {
  stories.push({ title, tell, isMain: true });
}
