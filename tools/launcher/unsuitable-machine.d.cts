/** The message for a machine with these problems, which ends with the commands that work on it. */
export function unsuitableMachine(problems: readonly { readonly cause: string; readonly fix: string }[]): string;
