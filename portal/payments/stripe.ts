/** The part of Stripe.js that the Payment Element needs (https://docs.stripe.com/js). Stripe forbids a copy of it. */
const SCRIPT = "https://js.stripe.com/v3/";

export interface PaymentElement {
  mount(place: HTMLElement): void;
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

const loaded = (): CreateStripe | undefined =>
  (window as { Stripe?: CreateStripe }).Stripe;

export async function loadStripe(): Promise<CreateStripe> {
  if (!loaded()) {
    const script = Object.assign(document.createElement("script"), { src: SCRIPT });
    await new Promise((resolve) => {
      script.onload = script.onerror = resolve;
      document.head.append(script);
    });
  }
  const create = loaded();
  if (!create) throw new Error(`${SCRIPT} could not be loaded.`);
  return create;
}
