export { ROOT } from "../../cli/installation/folders.ts";
