export { ROOT } from "../../scripts/lib/folders.ts";
