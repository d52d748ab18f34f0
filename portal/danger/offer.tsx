/** Posts alert nobody, so the author of one that sounds like a danger gets the advice and a report that is filled in. */
import type { VNode } from "preact";
import { useRef } from "preact/hooks";
import { inBuilding } from "../shell/address.ts";
import { usePerson, worksIn } from "../shell/person.ts";
import { keepDraft } from "../ui/drafts.ts";
import { Advice } from "./advice.tsx";
import { AdvisedFields, type Fields } from "./advised-fields.tsx";
import { useDangerCheck, useTyped } from "./hooks.ts";
import { t } from "./words.ts";

/** @param of a published post; without it, the text is that of the surrounding form */
export function ReportOffer({
  buildingId,
  of,
  ...fields
}: Fields & {
  buildingId: string;
  of?: Record<"title" | "body", string | null>;
}): VNode {
  const ref = useRef<HTMLDivElement>(null);
  const typed = useTyped(ref);
  const form = worksIn(usePerson().me, buildingId) ? "desk" : "tickets";
  const [title, body] = [(of ?? typed).title ?? "", (of ?? typed).body ?? ""];
  const { danger } = useDangerCheck(`${title}\n${body}`.trim());
  function fillReport(): void {
    const edits = new Map([
      ["title", { value: title || (danger?.name ?? ""), base: "" }],
      ["description", { value: body.slice(0, 5_000), base: "" }],
    ]);
    keepDraft(`from-post/${buildingId}`, edits);
  }
  const href = inBuilding(buildingId, `/app/${form}/new?fromPost=1`);
  const advice = danger && (
    <Advice of={danger}>
      <div class="small my-2">{t.onlyPost}</div>
      <a class="btn btn-danger" href={href} onClick={fillReport}>
        {t.report}
      </a>
    </Advice>
  );
  return (
    <div ref={ref}>
      <AdvisedFields {...fields} advice={advice} typedIn={typed.typedIn} />
    </div>
  );
}
