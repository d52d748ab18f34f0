/** Asks for the encoding of a file that is not in UTF-8, and shows how the chosen encoding spells the file's names. */
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { CODE_PAGES } from "#shared/text/code-pages";
import { type Choices, Select } from "../ui/fields.tsx";
import type { ImportReport } from "./import-report.ts";
import { t } from "./words.ts";

const ENCODINGS: Choices = [
  ...Object.entries(CODE_PAGES),
  ["utf-16le", "Unicode (UTF-16)"],
  ["utf-16be", "Unicode (UTF-16 BE)"],
];
const LAST_ANSWER_KEY = "residents.encoding";
const MAX_SAMPLES = 5;

export const asksForEncoding = ({ rejected = [] }: ImportReport): boolean =>
  rejected.some(({ code }) => code === "ENCODING_UNKNOWN");

/** Returns the file's first words that depend on the encoding. An archive's words are packed, so it has none. */
async function listSamples(file: File, encoding: string): Promise<string[]> {
  const text = new TextDecoder(encoding).decode(await file.arrayBuffer());
  const words = new Set<string>();
  if (!text.startsWith("PK\x03"))
    for (const [word] of text.matchAll(/[a-z\u0080-\uffff]{1,30}/gi))
      if (/[\u0080-\uffff]/.test(word) && words.add(word).size === MAX_SAMPLES) break;
  return [...words];
}

/** A form's field with the name `encoding`. Without an `answer` for this file, the user's last answer is preselected. */
export function EncodingQuestion(props: {
  file: File;
  answer?: string | undefined;
}): VNode {
  const [encoding, setEncoding] = useState(
    props.answer ?? localStorage.getItem(LAST_ANSWER_KEY) ?? "windows-1252",
  );
  const [samples, setSamples] = useState<string[]>([]);
  useEffect(() => {
    void listSamples(props.file, encoding).then(setSamples);
  }, [props.file, encoding]);
  return (
    <>
      <Select
        name="encoding"
        label={t.encoding}
        choices={ENCODINGS}
        initial={encoding}
        onChange={(value) => {
          localStorage.setItem(LAST_ANSWER_KEY, value);
          setEncoding(value);
        }}
      />
      <p class="text-break" aria-live="polite">
        {samples.length > 0 && t.encodingSamples({ names: samples.join(" · ") })}
      </p>
    </>
  );
}
