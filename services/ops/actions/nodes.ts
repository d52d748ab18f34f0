import { implement } from "#shared/domain/implement";

export const nodes = implement("ops.nodes", async ({ deps }) => ({
  items: await deps.nodes(),
}));
