export { applyDiffs } from "../../scripts/lib/recipes.ts";
