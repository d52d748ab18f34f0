/** Creates PDF documents. */
import type { Paper } from "./paper.ts";

export type Pdf = Paper;

export interface PdfOptions {
  /** Shown by PDF readers instead of the file name. */
  title: string;
  /** BCP 47 tag, used by screen readers. */
  language: string;
  /** Points. Default: 56 (2 cm). */
  margin?: number;
  /** Keeps pages until `flushPages`, so that their numbers can be added. */
  bufferPages?: boolean;
}

/** pdfkit needs 30 MB of memory, and is therefore loaded on demand. */
export async function newPaper(options: PDFKit.PDFDocumentOptions): Promise<Paper> {
  const { Paper } = await import("./paper.ts");
  return new Paper({ size: "A4", ...options });
}

/** Draws an A4 document and returns its bytes. `draw` must add the first page. Fonts: `regular` and `bold`. */
export async function drawPdf(
  { title, language, margin = 56, bufferPages = false }: PdfOptions,
  draw: (pdf: Pdf) => void | Promise<void>,
): Promise<Buffer> {
  const pdf = await newPaper({
    margin,
    bufferPages,
    autoFirstPage: false,
    lang: language,
    info: { Title: title },
  });
  const pieces: Buffer[] = [];
  const isWhole = new Promise<void>((resolve, reject) => {
    pdf.on("data", (piece: Buffer) => pieces.push(piece));
    pdf.on("end", resolve);
    pdf.on("error", reject);
  });
  await draw(pdf);
  pdf.end();
  await isWhole;
  return Buffer.concat(pieces);
}
