import type { VNode } from "preact";
import { api, type Job } from "../../api/api.ts";
import { useAllPages } from "../../api/hooks.ts";
import { CheckField, TextArea } from "../../ui/fields.tsx";
import { Form, type FormValues } from "../../ui/form.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Card } from "../../ui/page.tsx";
import { InputError } from "../../ui/problem.tsx";
import type { Party } from "../hooks.ts";
import { ReviewText } from "../parts.tsx";
import { terms } from "../words.ts";
import { grades, hints, t } from "./words.ts";

export function JobReviews({
  job: { id },
  party,
}: {
  job: Job;
  party: Party;
}): VNode | null {
  const reviews = useAllPages("/jobs/{id}/reviews", { path: { id } });
  if (party === "manager" && !reviews.data?.length) return null;
  return (
    <Card title={terms.reviews}>
      <WhenLoaded query={reviews}>
        {(items) => (
          <div class="vstack gap-3">
            {items.map((review) => (
              <ReviewText
                key={review.id}
                review={review}
                author={
                  review.side === party
                    ? t.you
                    : review.side === "customer"
                      ? t.customer
                      : terms.provider
                }
              >
                {review.status !== "shown" && (
                  <div class="form-text">
                    {review.status === "waiting" ? hints.reviewWaits : hints.reviewHidden}
                  </div>
                )}
              </ReviewText>
            ))}
            {party !== "manager" && !items.some(({ side }) => side === party) && (
              <ReviewForm jobId={id} />
            )}
          </div>
        )}
      </WhenLoaded>
    </Card>
  );
}

function ReviewForm({ jobId: id }: { jobId: string }): VNode {
  function send({ has, text, optional }: FormValues): Promise<unknown> {
    if (!has("stars")) throw new InputError(t.noGrade);
    return api.post("/jobs/{id}/reviews", {
      path: { id },
      body: { stars: Number(text("stars")), text: optional("text") },
    });
  }
  return (
    <Form draft={`job/${id}/review`} submit={t.review} onSubmit={send}>
      <fieldset class="mb-2">
        <legend class="fs-6">{t.howWasIt}</legend>
        {Object.entries(grades)
          .reverse()
          .map(([stars, text]) => (
            <CheckField
              key={stars}
              type="radio"
              name="stars"
              value={stars}
              label={`${stars} ★ ${text}`}
            />
          ))}
      </fieldset>
      <TextArea
        name="text"
        label={t.comment}
        help={hints.reviewWaits}
        rows={3}
        maxLength={2_000}
        optional
      />
    </Form>
  );
}
