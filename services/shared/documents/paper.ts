/** A PDF document for text in any script. pdfkit prints a line in one font, and from left to right. */
import type { Font } from "fontkit";
import PDFDocument from "pdfkit";
import { loadFonts } from "./fonts.ts";
import { type Run, runsOf } from "./runs.ts";

type TextOptions = PDFKit.Mixins.TextOptions;
type Bounds = ReturnType<PDFKit.PDFDocument["boundsOfString"]>;

declare global {
  namespace PDFKit.Mixins {
    interface PDFFont {
      /** pdfkit accepts parsed fonts since 0.21, but its types do not include this. */
      registerFont(name: string, font: Font): this;
      font(font: Font): this;
      _fontSource: Font;
      _fontSize: number;
    }
    interface PDFText {
      /** All text is printed by this, also that of tables. pdfkit has no public place to choose a font for a part. */
      _fragment(
        line: string,
        x: number,
        y: number,
        options: TextOptions & { lineWidth?: number },
      ): void;
    }
  }
}

/** Text that DejaVu Sans prints by itself: Latin, Greek, Cyrillic. Most documents have nothing else. */
const IS_PLAIN =
  /^[\s\u0020-\u007e\u00a0-\u02e9\u0370-\u0525\u2010-\u2027\u2030-\u2044\u20ac]*$/;
/** Points. */
const HAIR = 0.01;
const SHIFT = { left: 0, justify: 0, center: 0.5, right: 1 };

/** Fonts: `regular` and `bold`. */
export class Paper extends PDFDocument {
  constructor(options: PDFKit.PDFDocumentOptions) {
    super(options);
    const { regular, bold } = loadFonts();
    this.registerFont("regular", regular).registerFont("bold", bold).font("regular");
  }

  override widthOfString(text: string, options?: TextOptions): number {
    if (IS_PLAIN.test(text)) return super.widthOfString(text, options);
    return this.#inRuns(text, (run) => this.#widthOf(run, options)).reduce(
      (all, width) => all + width,
      0,
    );
  }

  /** A table wraps a cell's text again at the width that this returns. The words' widths may add up to a hair more, which would cut it off. */
  override boundsOfString(text: string, ...rest: unknown[]): Bounds {
    const bounds = Reflect.apply(super.boundsOfString, this, [text, ...rest]) as Bounds;
    const { width: most = Number.POSITIVE_INFINITY } = Object(rest.at(-1)) as TextOptions;
    return { ...bounds, width: Math.min(most, bounds.width + HAIR) };
  }

  override _fragment(
    line: string,
    x: number,
    y: number,
    options: TextOptions & { lineWidth?: number },
  ): void {
    if (IS_PLAIN.test(line)) {
      super._fragment(line, x, y, options);
      return;
    }
    const width = this.widthOfString(line.trimEnd(), options);
    const free = (options.lineWidth ?? width) - width;
    let left = x + free * SHIFT[options.align ?? "left"];
    const { ascent, unitsPerEm } = this._fontSource;
    const baseline = (-ascent / unitsPerEm) * this._fontSize;
    this.#inRuns(line, (run) => {
      super._fragment(run.text, left, y, { ...options, align: "left", baseline });
      left += this.#widthOf(run, options);
    });
  }

  #inRuns<T>(line: string, print: (run: Run) => T): T[] {
    const own = this._fontSource;
    const results = runsOf(line, own).map((run) => {
      this.font(run.font);
      return print(run);
    });
    this.font(own);
    return results;
  }

  /** Rounded up to a fraction that adds up without error, so that a table's column is never too narrow by a hair. */
  #widthOf({ text }: Run, options?: TextOptions): number {
    return Math.ceil(super.widthOfString(text, options) * 64) / 64;
  }
}
