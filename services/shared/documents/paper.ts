/**
 * Extends pdfkit so that it can print text in many scripts, such as Arabic, Chinese and Thai. pdfkit itself prints each
 * line in a single font, and only from left to right.
 */
import type { Font } from "fontkit";
import PDFDocument from "pdfkit";
import { loadFonts } from "./fonts.ts";
import { splitIntoRuns, type TextRun } from "./runs.ts";

type TextOptions = PDFKit.Mixins.TextOptions;
type Bounds = ReturnType<PDFKit.PDFDocument["boundsOfString"]>;

declare global {
  namespace PDFKit.Mixins {
    interface PDFFont {
      /**
       * Declares that pdfkit accepts a parsed font. It does so since version 0.21, but its type definitions lack this
       * overload.
       */
      registerFont(name: string, font: Font): this;
      font(font: Font): this;
      _fontSource: Font;
      _fontSize: number;
    }
    interface PDFText {
      /**
       * pdfkit's private method that prints every line of text, including text in tables. We override it because pdfkit
       * has no public way to choose another font for a part of a line.
       */
      _fragment(
        line: string,
        x: number,
        y: number,
        options: TextOptions & { lineWidth?: number },
      ): void;
    }
  }
}

/**
 * Matches Latin, Greek and Cyrillic text, which needs no fallback font and no reordering. Most documents contain only
 * such text, and pdfkit prints it directly.
 */
const SIMPLE_TEXT =
  /^[\s\u0020-\u007e\u00a0-\u02e9\u0370-\u0525\u2010-\u2027\u2030-\u2044\u20ac]*$/;
/** A tiny extra width, in points, that absorbs rounding errors. */
const WIDTH_TOLERANCE = 0.01;
const ALIGNMENT_FACTOR = { left: 0, justify: 0, center: 0.5, right: 1 };

/** A pdfkit document with fallback fonts and right-to-left text. It has the fonts `regular` and `bold`. */
export class Paper extends PDFDocument {
  constructor(options: PDFKit.PDFDocumentOptions) {
    super(options);
    const { regular, bold } = loadFonts();
    this.registerFont("regular", regular).registerFont("bold", bold).font("regular");
  }

  override widthOfString(text: string, options?: TextOptions): number {
    if (SIMPLE_TEXT.test(text)) return super.widthOfString(text, options);
    return this.#mapRuns(text, (run) => this.#measureRun(run, options)).reduce(
      (total, width) => total + width,
      0,
    );
  }

  /**
   * Returns the bounds of the text, with a tiny extra width. pdfkit's tables wrap a cell's text again at the returned
   * width. Without the extra, a rounding error in the sum of the words' widths could cut off the text.
   */
  override boundsOfString(text: string, ...rest: unknown[]): Bounds {
    const bounds = Reflect.apply(super.boundsOfString, this, [text, ...rest]) as Bounds;
    const { width: maxWidth = Number.POSITIVE_INFINITY } = Object(
      rest.at(-1),
    ) as TextOptions;
    return { ...bounds, width: Math.min(maxWidth, bounds.width + WIDTH_TOLERANCE) };
  }

  override _fragment(
    line: string,
    x: number,
    y: number,
    options: TextOptions & { lineWidth?: number },
  ): void {
    if (SIMPLE_TEXT.test(line)) {
      super._fragment(line, x, y, options);
      return;
    }
    const width = this.widthOfString(line.trimEnd(), options);
    const spareWidth = (options.lineWidth ?? width) - width;
    let left = x + spareWidth * ALIGNMENT_FACTOR[options.align ?? "left"];
    const { ascent, unitsPerEm } = this._fontSource;
    const baseline = (-ascent / unitsPerEm) * this._fontSize;
    this.#mapRuns(line, (run) => {
      super._fragment(run.text, left, y, { ...options, align: "left", baseline });
      left += this.#measureRun(run, options);
    });
  }

  #mapRuns<T>(line: string, callback: (run: TextRun) => T): T[] {
    const documentFont = this._fontSource;
    const results = splitIntoRuns(line, documentFont).map((run) => {
      this.font(run.font);
      return callback(run);
    });
    this.font(documentFont);
    return results;
  }

  /**
   * Returns the width of a run of text (a piece in one font and direction), rounded up to 1/64 of a point. Multiples of
   * 1/64 add up without floating-point error, so a table column never ends up slightly too narrow for its text.
   */
  #measureRun({ text }: TextRun, options?: TextOptions): number {
    return Math.ceil(super.widthOfString(text, options) * 64) / 64;
  }
}
