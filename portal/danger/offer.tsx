/**
 * A post or a private message alerts nobody. So if one seems to describe a danger, its author is shown safety advice
 * and a link to a prefilled ticket form.
 */
import type { VNode } from "preact";
import { useRef } from "preact/hooks";
import { inBuilding } from "../shell/address.ts";
import { usePerson, worksIn } from "../shell/person.ts";
import { saveDraft } from "../ui/drafts.ts";
import { SafetyAdvice } from "./advice.tsx";
import { FieldsWithAdvice, type TextFields } from "./fields-with-advice.tsx";
import { useDangerCheck, useTypedValues } from "./hooks.ts";
import { MAX_DESCRIPTION_LENGTH, type SentTexts } from "./sent-texts.ts";
import { t } from "./words.ts";

/**
 * Shows safety advice and a link to the ticket form if a post seems to describe a danger.
 * @param post the published post to check; by default, the text in the surrounding form is checked
 * @param sent what the form has sent. Its advice stays until the user reports or dismisses it.
 */
export function ReportOffer({
  buildingId,
  post,
  sent,
  ...fields
}: TextFields & {
  buildingId: string;
  post?: Record<"title" | "body", string | null>;
  sent?: SentTexts;
}): VNode {
  const ref = useRef<HTMLDivElement>(null);
  const typedValues = useTypedValues(ref);
  const formPath = worksIn(usePerson().me, buildingId) ? "desk" : "tickets";
  const [title, body] = [
    (post ?? typedValues).title ?? "",
    `${sent?.text ?? ""}\n${(post ?? typedValues).body ?? ""}`.trim(),
  ];
  const danger =
    useDangerCheck(`${title}\n${body}`.trim()).danger ?? sent?.danger ?? null;
  function fillReport(): void {
    const edits = new Map([
      ["title", { value: title || (danger?.name ?? ""), base: "" }],
      ["description", { value: body.slice(0, MAX_DESCRIPTION_LENGTH), base: "" }],
    ]);
    saveDraft(`from-post/${buildingId}`, edits);
  }
  const href = inBuilding(buildingId, `/app/${formPath}/new?fromPost=${sent?.id ?? 1}`);
  const advice = danger && (
    <SafetyAdvice danger={danger}>
      <div class="small my-2">{t.onlyPost}</div>
      <div class="d-flex flex-wrap gap-2">
        <a class="btn btn-danger" href={href} onClick={fillReport}>
          {t.report}
        </a>
        {sent?.danger && (
          <button type="button" class="btn btn-secondary" onClick={sent.dismiss}>
            {t.dismiss}
          </button>
        )}
      </div>
    </SafetyAdvice>
  );
  return (
    <div ref={ref}>
      <FieldsWithAdvice
        {...fields}
        advice={advice}
        activeField={typedValues.activeField}
      />
    </div>
  );
}
