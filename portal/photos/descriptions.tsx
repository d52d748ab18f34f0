import type { VNode } from "preact";
import { Field } from "../ui/fields.tsx";
import { type PhotoSelection, toKey } from "./picker.tsx";
import { t } from "./words.ts";

export const toDescriptionName = (photoKey: string): string => `description ${photoKey}`;

/** One optional field for each chosen photo, in which the author says what the photo shows. */
export function PhotoDescriptions({
  photos: { files },
}: {
  photos: PhotoSelection;
}): VNode {
  return (
    <div>
      {files.map(toKey).map((key, index) => (
        <Field
          key={key}
          name={toDescriptionName(key)}
          label={t.describe({ number: index + 1, all: files.length })}
          help={index === 0 ? t.describeHelp : undefined}
          maxLength={300}
          autocomplete="off"
          optional
        />
      ))}
    </div>
  );
}
