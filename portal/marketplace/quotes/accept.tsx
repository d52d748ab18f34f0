import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type Quote } from "../../api/api.ts";
import { formatMoney } from "../../language/format.ts";
import { manages, usePerson } from "../../shell/person.ts";
import { installed } from "../../shell/services.ts";
import { CheckField, type Choices, Select } from "../../ui/fields.tsx";
import { Form, type FormValues } from "../../ui/form.tsx";
import { explain } from "../error-texts.ts";
import { QUARTER_HOUR_MS } from "../fields.tsx";
import { useBuildingById } from "../hooks.ts";
import { formatTimeRange } from "../parts.tsx";
import { terms } from "../words.ts";
import type { Offer } from "./offer.tsx";
import { t } from "./words.ts";

/** The form below an offer's price and terms. Its one button orders, and leads to the card form if the user pays. */
export function OrderForm({ quote, offer }: { quote: Quote; offer: Offer }): VNode {
  const { route } = useLocation();
  const { me } = usePerson();
  // An offer that arrives while the page is open must be acknowledged, so that nobody orders at an unread price.
  const [readVersion, setReadVersion] = useState(offer.version);
  const [isOnAccount, setOnAccount] = useState(
    manages(me, quote.buildingId) && (quote.forBuilding || !installed.billing),
  );
  if (!installed.billing && !manages(me, quote.buildingId)) return <p>{t.noPayments}</p>;
  if (offer.version !== readVersion)
    return (
      <div class="alert alert-warning w-100 mb-0" role="alert">
        <p>{t.offerChanged}</p>
        <button
          type="button"
          class="btn btn-secondary"
          onClick={() => setReadVersion(offer.version)}
        >
          {t.readNewOffer}
        </button>
      </div>
    );
  async function accept({ text, optional }: FormValues): Promise<void> {
    const onAccount = text("payer") === "building";
    const { jobId } = await api.post("/quotes/{id}/accept", {
      path: { id: quote.id },
      body: { offerVersion: readVersion, from: optional("from"), onAccount },
    });
    route(`/app/jobs/${jobId}${onAccount ? "" : "?pay=1"}`);
  }
  return (
    <Form
      class="w-100"
      submit={(isOnAccount ? t.orderOnAccount : t.orderFor)({
        sum: formatMoney(offer.amount, offer.currency),
      })}
      explain={explain}
      onSubmit={accept}
    >
      <OrderFields
        quote={quote}
        offer={offer}
        isOnAccount={isOnAccount}
        setOnAccount={setOnAccount}
      />
    </Form>
  );
}

function OrderFields(props: {
  quote: Quote;
  offer: Offer;
  isOnAccount: boolean;
  setOnAccount: (isOnAccount: boolean) => void;
}): VNode {
  const {
    quote: { buildingId },
    offer,
    isOnAccount,
    setOnAccount,
  } = props;
  const timeZone = useBuildingById(buildingId)?.timeZone;
  const { me } = usePerson();
  return (
    <>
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
            initial={isOnAccount}
            onChange={() => setOnAccount(true)}
          />
          {installed.billing && (
            <CheckField
              type="radio"
              name="payer"
              value="me"
              label={t.payMyself}
              initial={!isOnAccount}
              onChange={() => setOnAccount(false)}
            />
          )}
        </fieldset>
      ) : (
        <p class="small mb-2">{t.payNext}</p>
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
