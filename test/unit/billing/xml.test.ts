/** Tests XML escaping for invoices and payout files by reading the output back with a strict parser. */
import { expect, it } from "@jest/globals";
import sax from "sax";
import { buildXml } from "../../../services/billing/documents/basics/xml.ts";

/**
 * Returns the texts and attribute values of a document.
 * @throws Error if the document is not well-formed
 */
function parseTexts(xml: string): string[] {
  const texts: string[] = [];
  const parser = sax.parser(true, { trim: true });
  parser.ontext = (text) => texts.push(text);
  parser.onattribute = ({ value }) => texts.push(value);
  parser.write(xml).close();
  return texts;
}

it.each([
  "Smith & Sons",
  "R&D; repairs",
  "&nbsp;",
  "&amp; &amp;amp; &lt;b&gt;",
  "&#65; &#x41; &#0; &#99999999;",
  '<b a="1">]]></b>',
])("the text %s survives a round trip through elements, lists and attributes", (text) => {
  const xml = buildXml({
    root: { one: text, many: [{ "@name": text, "#": text }, text] },
  });
  expect(parseTexts(xml)).toEqual([text, text, text, text]);
});
