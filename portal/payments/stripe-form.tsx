/**
 * The payment form, built on Stripe's Payment Element. Card details are typed into Stripe's iframe and never reach the
 * portal.
 */
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { BegunPayment } from "../api/api.ts";
import { formatMoney } from "../language/format.ts";
import { language } from "../language/language.ts";
import { Form } from "../ui/form.tsx";
import { Loading } from "../ui/loaded.tsx";
import { InputError } from "../ui/problem.tsx";
import { common } from "../ui/words.ts";
import { type Elements, loadStripe, type PaymentElement, type Stripe } from "./stripe.ts";
import { t } from "./words.ts";

export function StripeForm(props: {
  payment: BegunPayment;
  returnUrl: string;
  onSent: () => void;
}): VNode {
  const { publishableKey, clientSecret, connectedAccount, amount, currency } =
    props.payment;
  const container = useRef<HTMLDivElement>(null);
  const [state, setState] = useState<
    "loading" | "failed" | { stripe: Stripe; elements: Elements }
  >("loading");
  const [retryCount, setRetryCount] = useState(0);

  useEffect(() => {
    let element: PaymentElement | undefined;
    async function mount(): Promise<void> {
      const createStripe = await loadStripe();
      if (!container.current) return;
      const stripe = createStripe(publishableKey ?? "", {
        ...(connectedAccount && { stripeAccount: connectedAccount }),
        // Stripe's form is not available in Ukrainian, so every language but German gets English.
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
      element.mount(container.current);
    }
    setState("loading");
    mount().catch(() => setState("failed"));
    return () => element?.destroy();
  }, [retryCount]);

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
      <div ref={container} class="mb-3" />
      {state === "loading" && <Loading />}
      {state === "failed" && (
        <>
          <p class="alert alert-danger" role="alert">
            {t.noForm}
          </p>
          <button
            type="button"
            class="btn btn-secondary"
            onClick={() => setRetryCount(retryCount + 1)}
          >
            {common.again}
          </button>
        </>
      )}
      {typeof state === "object" && (
        <Form
          submit={t.pay({ sum: formatMoney(amount, currency) })}
          onSubmit={() => pay(state)}
        />
      )}
    </>
  );
}
