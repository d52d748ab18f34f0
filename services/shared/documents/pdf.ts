/** Creates PDF documents. */
import type { Paper } from "./paper.ts";

export type Pdf = Paper;

export interface PdfOptions {
  /** The document's title, which PDF viewers show instead of the file name. */
  title: string;
  /** The document's language as a BCP 47 tag, for screen readers. */
  language: string;
  /** The page margin in points. The default is 56, which is 2 cm. */
  margin?: number;
  /** Whether to keep all pages in memory until `flushPages` is called, so that page numbers can be added at the end. */
  bufferPages?: boolean;
}

/** Creates a pdfkit document, by default in A4. pdfkit is imported on demand, because it needs 30 MB of memory. */
export async function createPdf(options: PDFKit.PDFDocumentOptions): Promise<Paper> {
  const { Paper } = await import("./paper.ts");
  return new Paper({ size: "A4", ...options });
}

/**
 * Creates an A4 document, lets `draw` fill it, and returns its bytes. `draw` must add the first page itself, and can
 * use the fonts `regular` and `bold`.
 */
export async function drawPdf(
  { title, language, margin = 56, bufferPages = false }: PdfOptions,
  draw: (pdf: Pdf) => void | Promise<void>,
): Promise<Buffer> {
  const pdf = await createPdf({
    margin,
    bufferPages,
    autoFirstPage: false,
    lang: language,
    info: { Title: title },
  });
  const chunks: Buffer[] = [];
  const completion = new Promise<void>((resolve, reject) => {
    pdf.on("data", (chunk: Buffer) => chunks.push(chunk));
    pdf.on("end", resolve);
    pdf.on("error", reject);
  });
  await draw(pdf);
  pdf.end();
  await completion;
  return Buffer.concat(chunks);
}
