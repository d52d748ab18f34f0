/** Invoices and payout files are written by one function. A strict parser reads back what people wrote. */
import { expect, it } from "@jest/globals";
import sax from "sax";
import { buildXml } from "../../services/billing/basics/xml.ts";

/** The texts and attribute values. @throws Error if the document is not well-formed */
function textsOf(xml: string): string[] {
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
])("%s arrives unchanged in elements, lists and attributes", (text) => {
  const xml = buildXml({
    root: { one: text, many: [{ "@name": text, "#": text }, text] },
  });
  expect(textsOf(xml)).toEqual([text, text, text, text]);
});
