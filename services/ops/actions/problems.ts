import { implement } from "#shared/domain/implement";

export const problems = implement("ops.problems", async ({ deps }) => ({
  items: (await deps.health()).problems,
}));
