/**
 * The thread of text-of-pdf.ts. It sends the text page by page, so that pages already read are kept if it is
 * terminated.
 */
import { parentPort, workerData } from "node:worker_threads";
import { getDocumentProxy } from "unpdf";

const { content } = workerData as { content: Uint8Array };

const pdf = await getDocumentProxy(content);
for (let number = 1; number <= pdf.numPages; number++) {
  const page = await pdf.getPage(number);
  const { items } = await page.getTextContent();
  const text = items
    .map((item) => ("str" in item ? item.str + (item.hasEOL ? "\n" : "") : ""))
    .join("");
  parentPort?.postMessage(text);
  page.cleanup();
}
process.exit(0);
