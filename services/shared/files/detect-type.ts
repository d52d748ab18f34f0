/**
 * Detects a file's type from its content. It runs in a worker thread, because it unpacks the entries of archives to
 * identify their format.
 */
export { fileTypeFromBuffer } from "file-type";
