/** Runs before the first test. Jest's workers inherit the variable, and so do the commands that tests start. */
export default function useStackCopies() {
  process.env.BANA_TEST_STACKS = "1";
}
