/** Downloads files from the product as a client would, and reads the text of PDFs. */
import { createHash } from "node:crypto";
import { extractText } from "unpdf";

export interface Download {
  status: number;
  type: string | null;
  sha256: string;
  bytes: Buffer;
}

/** Downloads from an absolute URL, anonymously if there is no token. */
export async function download(url: string, token?: string): Promise<Download> {
  const response = await fetch(
    url,
    token === undefined ? {} : { headers: { authorization: `Bearer ${token}` } },
  );
  const bytes = Buffer.from(await response.arrayBuffer());
  const sha256 = createHash("sha256").update(bytes).digest("hex");
  return {
    status: response.status,
    type: response.headers.get("content-type"),
    sha256,
    bytes,
  };
}

/** Returns the text of a PDF with its whitespace collapsed. */
export async function textOfPdf(pdf: Buffer): Promise<string> {
  const { text } = await extractText(new Uint8Array(pdf), { mergePages: true });
  return text.replaceAll(/\s+/g, " ");
}
