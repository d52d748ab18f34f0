/**
 * The URL of Stripe.js (https://docs.stripe.com/js), which Stripe doesn't allow to be bundled. The types below describe
 * the part of it that the payment form uses.
 */
const SCRIPT_URL = "https://js.stripe.com/v3/";

export interface PaymentElement {
  mount(container: HTMLElement): void;
  destroy(): void;
  on(event: "ready" | "loaderror", listener: () => void): void;
}
export interface Elements {
  create(type: "payment"): PaymentElement;
}
export interface Stripe {
  elements(options: { clientSecret: string; appearance: { theme: string } }): Elements;
  confirmPayment(options: {
    elements: Elements;
    confirmParams: { return_url: string };
    redirect: "if_required";
  }): Promise<{ error?: { message?: string } }>;
}
type CreateStripe = (
  key: string,
  options: { stripeAccount?: string; locale: string },
) => Stripe;

const getStripeGlobal = (): CreateStripe | undefined =>
  (window as { Stripe?: CreateStripe }).Stripe;

export async function loadStripe(): Promise<CreateStripe> {
  if (!getStripeGlobal()) {
    const script = Object.assign(document.createElement("script"), { src: SCRIPT_URL });
    await new Promise((resolve) => {
      script.onload = script.onerror = resolve;
      document.head.append(script);
    });
  }
  const create = getStripeGlobal();
  if (!create) throw new Error(`${SCRIPT_URL} could not be loaded.`);
  return create;
}
