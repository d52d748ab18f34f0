/** The pause before the next attempt in milliseconds. It starts at `first` and doubles up to `longest`. */
export const backOff = (tries: number, first = 250, longest = 10_000): number =>
  Math.min(longest, first * 2 ** Math.min(Math.max(0, tries), 20));
