/**
 * Matches texts that contain `part`, in any case. It can't use an index, so the rest of the filter must leave only the
 * documents of one building.
 */
export const having = (part: string): RegExp =>
  new RegExp(part.replace(/[.*+?^${}()|[\]\\]/g, "\\$&"), "iu");
