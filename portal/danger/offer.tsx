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
import { t } from "./words.ts";

/**
 * Shows safety advice and a link to the ticket form if a post seems to describe a danger.
 * @param post the published post to check; by default, the text in the surrounding form is checked
 * @param sentText what the form has sent last. It is checked too, so that the advice stays after sending.
 */
export function ReportOffer({
  buildingId,
  post,
  sentText = "",
  ...fields
}: TextFields & {
  buildingId: string;
  post?: Record<"title" | "body", string | null>;
  sentText?: string;
}): VNode {
  const ref = useRef<HTMLDivElement>(null);
  const typedValues = useTypedValues(ref);
  const formPath = worksIn(usePerson().me, buildingId) ? "desk" : "tickets";
  const [title, body] = [
    (post ?? typedValues).title ?? "",
    `${sentText}\n${(post ?? typedValues).body ?? ""}`.trim(),
  ];
  const { danger } = useDangerCheck(`${title}\n${body}`.trim());
  function fillReport(): void {
    const edits = new Map([
      ["title", { value: title || (danger?.name ?? ""), base: "" }],
      ["description", { value: body.slice(0, 5_000), base: "" }],
    ]);
    saveDraft(`from-post/${buildingId}`, edits);
  }
  const href = inBuilding(buildingId, `/app/${formPath}/new?fromPost=1`);
  const advice = danger && (
    <SafetyAdvice danger={danger}>
      <div class="small my-2">{t.onlyPost}</div>
      <a class="btn btn-danger" href={href} onClick={fillReport}>
        {t.report}
      </a>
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
