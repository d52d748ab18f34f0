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
import { explain } from "../error-texts.ts";
import { QUARTER_HOUR_MS } from "../fields.tsx";
import { useBuildingById } from "../hooks.ts";
import { formatTimeRange, joinWithDots } from "../parts.tsx";
import { terms } from "../words.ts";
import type { Offer } from "./offer.tsx";
import { t } from "./words.ts";

export function AcceptOfferButton({
  quote,
  offer,
}: {
  quote: Quote;
  offer: Offer;
}): VNode {
  const { route } = useLocation();
  const { me } = usePerson();
  if (!installed.billing && !manages(me, quote.buildingId)) return <p>{t.noPayments}</p>;
  async function accept({ text, optional }: FormValues): Promise<void> {
    const { jobId } = await api.post("/quotes/{id}/accept", {
      path: { id: quote.id },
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
      openerKind="primary"
      explain={explain}
      onSubmit={accept}
    >
      <OrderFields quote={quote} offer={offer} />
    </DialogButton>
  );
}

function OrderFields(props: { quote: Quote; offer: Offer }): VNode {
  // Keeps the offer that was current when the dialog opened, so that the user can't accept a newer offer that they
  // haven't read.
  const [offer] = useState(props.offer);
  const { buildingId, forBuilding } = props.quote;
  const timeZone = useBuildingById(buildingId)?.timeZone;
  const { me } = usePerson();
  return (
    <>
      <input type="hidden" name="version" value={offer.version} />
      <p class="fw-semibold">
        {joinWithDots(
          formatMoney(offer.amount, offer.currency),
          !offer.minutes && formatTimeRange(offer, timeZone),
        )}
      </p>
      {offer.minutes && (
        <Select
          name="from"
          label={terms.when}
          choices={listStartTimes(offer, offer.minutes * 60_000, timeZone)}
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

function listStartTimes(
  offer: Offer,
  lengthMs: number,
  timeZone: string | undefined,
): Choices {
  const starts: [string, string][] = [];
  for (
    let startMs = Date.parse(offer.from);
    startMs + lengthMs <= Date.parse(offer.to);
    startMs += QUARTER_HOUR_MS
  ) {
    const [from, to] = [
      new Date(startMs).toISOString(),
      new Date(startMs + lengthMs).toISOString(),
    ];
    starts.push([from, formatTimeRange({ from, to }, timeZone)]);
  }
  return starts;
}
