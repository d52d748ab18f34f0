/** Runs in a worker thread, because it unpacks the entries of archives to tell what they are. */
export { fileTypeFromBuffer } from "file-type";
