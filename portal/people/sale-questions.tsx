/** Lists the people whose records may hide an unfinished sale. A manager answers or dismisses each question. */
import type { VNode } from "preact";
import { api, type ResponseBody } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { installed } from "../shell/services.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { common } from "../ui/words.ts";
import { explain } from "./explain.ts";
import { flatHref } from "./parts.tsx";
import { readSamePerson, SamePersonQuestion } from "./same-person.tsx";
import { t } from "./words.ts";

type Question = ResponseBody<"get", "/buildings/{id}/sale-questions">["items"][number];

export function SaleQuestions(props: {
  buildingId: string;
  unitId?: string;
}): VNode | null {
  const { buildingId: id, unitId } = props;
  const questions = useApi("/buildings/{id}/sale-questions", {
    path: { id },
  }).data?.items.filter((question) => question.unitId === (unitId ?? question.unitId));
  if (!questions?.length) return null;
  return (
    <div class="alert alert-warning">
      <p>{t.saleQuestions}</p>
      <ul class="mb-0">
        {questions.map((question) => (
          <li key={question.id}>
            <a class="alert-link" href={flatHref(id, question.unitId)}>
              {question.unitName}
            </a>
            :{" "}
            {t.saleQuestion({
              ...question,
              formerName: question.formerName || t.nameless,
              hasFees: installed.billing,
            })}{" "}
            {question.hasJoined && t.saleJoined}
            <Answers {...question} />
          </li>
        ))}
      </ul>
    </div>
  );
}

const Answers = ({
  id,
  kind,
  unitId,
  unitName,
  contactId,
  name,
  formerName,
}: Question): VNode => (
  <div class="d-flex flex-wrap gap-2 my-2">
    {kind === "unconfirmed" && contactId && (
      <DialogButton
        title={t.answer}
        submit={common.save}
        explain={explain}
        onSubmit={(values) =>
          api.patch("/contacts/{id}", {
            path: { id: contactId },
            body: readSamePerson(values),
          })
        }
      >
        <p>
          {unitName}: {name}
        </p>
        <SamePersonQuestion question={t.isSamePerson({ name: formerName })} />
      </DialogButton>
    )}
    <ActionButton
      onClick={() =>
        api.delete("/units/{id}/sale-questions/{questionId}", {
          path: { id: unitId, questionId: id },
        })
      }
    >
      {t.dismissSale({ kind })}
    </ActionButton>
  </div>
);
