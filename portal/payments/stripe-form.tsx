/** Stripe's Payment Element. Card details stay in its frame. */
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { BegunPayment } from "../api/api.ts";
import { money } from "../language/format.ts";
import { language } from "../language/language.ts";
import { Form } from "../ui/form.tsx";
import { Loading } from "../ui/loaded.tsx";
import { InputError } from "../ui/problem.tsx";
import { common } from "../ui/words.ts";
import { type Elements, loadStripe, type PaymentElement, type Stripe } from "./stripe.ts";
import { t } from "./words.ts";

export function StripeForm(props: {
  of: BegunPayment;
  returnUrl: string;
  onSent: () => void;
}): VNode {
  const { publishableKey, clientSecret, connectedAccount, amount, currency } = props.of;
  const place = useRef<HTMLDivElement>(null);
  const [state, setState] = useState<
    "loading" | "failed" | { stripe: Stripe; elements: Elements }
  >("loading");
  const [tries, setTries] = useState(0);

  useEffect(() => {
    let element: PaymentElement | undefined;
    async function mount(): Promise<void> {
      const create = await loadStripe();
      if (!place.current) return;
      const stripe = create(publishableKey ?? "", {
        ...(connectedAccount && { stripeAccount: connectedAccount }),
        // Stripe has no Ukrainian.
        locale: language() === "de" ? "de" : "en",
      });
      const isDark = document.documentElement.dataset.bsTheme === "dark";
      const elements = stripe.elements({
        clientSecret: clientSecret ?? "",
        appearance: { theme: isDark ? "night" : "stripe" },
      });
      element = elements.create("payment");
      element.on("ready", () => setState({ stripe, elements }));
      element.on("loaderror", () => setState("failed"));
      element.mount(place.current);
    }
    setState("loading");
    mount().catch(() => setState("failed"));
    return () => element?.destroy();
  }, [tries]);

  async function pay({ stripe, elements }: Exclude<typeof state, string>): Promise<void> {
    const { error } = await stripe.confirmPayment({
      elements,
      confirmParams: { return_url: props.returnUrl },
      redirect: "if_required",
    });
    if (error) throw new InputError(error.message ?? t.declinedOnce);
    props.onSent();
  }

  return (
    <>
      <div ref={place} class="mb-3" />
      {state === "loading" && <Loading />}
      {state === "failed" && (
        <>
          <p class="alert alert-danger" role="alert">
            {t.noForm}
          </p>
          <button
            type="button"
            class="btn btn-secondary"
            onClick={() => setTries(tries + 1)}
          >
            {common.again}
          </button>
        </>
      )}
      {typeof state === "object" && (
        <Form
          submit={t.pay({ sum: money(amount, currency) })}
          onSubmit={() => pay(state)}
        />
      )}
    </>
  );
}
