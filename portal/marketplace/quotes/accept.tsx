import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type Quote } from "../../api/api.ts";
import { formatMoney } from "../../language/format.ts";
import { manages, usePerson } from "../../shell/person.ts";
import { installed } from "../../shell/services.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { CheckField, type Choices, Select } from "../../ui/fields.tsx";
import type { FormValues } from "../../ui/form.tsx";
import { QUARTER_MS } from "../fields.tsx";
import { usePlace } from "../hooks.ts";
import { dotted, span } from "../parts.tsx";
import { explain } from "../refusals.ts";
import { terms } from "../words.ts";
import type { Offer } from "./offer.tsx";
import { t } from "./words.ts";

export function Accept({ of, offer }: { of: Quote; offer: Offer }): VNode {
  const { route } = useLocation();
  const { me } = usePerson();
  if (!installed.billing && !manages(me, of.buildingId)) return <p>{t.noPayments}</p>;
  async function accept({ text, optional }: FormValues): Promise<void> {
    const { jobId } = await api.post("/quotes/{id}/accept", {
      path: { id: of.id },
      body: {
        offerVersion: Number(text("version")),
        from: optional("from"),
        onAccount: text("payer") === "building",
      },
    });
    route(`/app/jobs/${jobId}`);
  }
  return (
    <DialogButton
      title={t.accept}
      submit={t.order}
      opener="primary"
      explain={explain}
      onSubmit={accept}
    >
      <Terms of={of} offer={offer} />
    </DialogButton>
  );
}

function Terms(props: { of: Quote; offer: Offer }): VNode {
  // A newer offer must not take its place between reading and clicking.
  const [offer] = useState(props.offer);
  const { buildingId, forBuilding } = props.of;
  const timeZone = usePlace(buildingId)?.timeZone;
  const { me } = usePerson();
  return (
    <>
      <input type="hidden" name="version" value={offer.version} />
      <p class="fw-semibold">
        {dotted(
          formatMoney(offer.amount, offer.currency),
          !offer.minutes && span(offer, timeZone),
        )}
      </p>
      {offer.minutes && (
        <Select
          name="from"
          label={terms.when}
          choices={startsOf(offer, offer.minutes * 60_000, timeZone)}
        />
      )}
      {manages(me, buildingId) ? (
        <fieldset class="mb-3">
          <legend class="fs-6">{t.whoPays}</legend>
          <CheckField
            type="radio"
            name="payer"
            value="building"
            label={t.onAccount}
            initial={forBuilding || !installed.billing}
          />
          {installed.billing && (
            <CheckField
              type="radio"
              name="payer"
              value="me"
              label={t.payMyself}
              initial={!forBuilding}
            />
          )}
        </fieldset>
      ) : (
        <p>{t.payNext}</p>
      )}
    </>
  );
}

function startsOf(offer: Offer, lengthMs: number, timeZone: string | undefined): Choices {
  const starts: [string, string][] = [];
  for (
    let at = Date.parse(offer.from);
    at + lengthMs <= Date.parse(offer.to);
    at += QUARTER_MS
  ) {
    const [from, to] = [
      new Date(at).toISOString(),
      new Date(at + lengthMs).toISOString(),
    ];
    starts.push([from, span({ from, to }, timeZone)]);
  }
  return starts;
}
