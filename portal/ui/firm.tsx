/**
 * Shows the name, logo and legal links of the company that runs this installation. The gateway puts them into a meta
 * tag of the page.
 */
import type { VNode } from "preact";
import { texts } from "../language/texts.ts";

interface Firm {
  name?: string;
  logoUrl?: string | null;
  imprintUrl?: string;
  privacyUrl?: string;
}

const t = texts("ui/firm");

export const firm: Firm = JSON.parse(
  document.querySelector<HTMLMetaElement>("meta[name=firm]")?.content ?? "{}",
);

export const SITE_NAME: string = firm.name || "Residents";

export const Logo = ({ height }: { height: number }): VNode =>
  firm.logoUrl ? (
    <img class="logo rounded bg-white p-1" src={firm.logoUrl} alt="" height={height} />
  ) : (
    <img
      class="rounded"
      src="/app/assets/icon.svg"
      alt=""
      width={height}
      height={height}
    />
  );

/** A link that opens in a new tab, so that the user doesn't lose what they have typed into a form. */
const LegalLink = ({ url, text }: { url: string; text: string }): VNode => (
  <a href={url} target="_blank" rel="noreferrer">
    {text}
  </a>
);

export const FirmFooter = (): VNode | null =>
  firm.name || firm.imprintUrl || firm.privacyUrl ? (
    <footer class="firm d-flex flex-wrap column-gap-3 row-gap-2 small text-body-secondary mt-4">
      {firm.name}
      {firm.imprintUrl && <LegalLink url={firm.imprintUrl} text={t.imprint} />}
      {firm.privacyUrl && <LegalLink url={firm.privacyUrl} text={t.privacy} />}
    </footer>
  ) : null;

/** A link to the privacy policy, for every form that creates an account. */
export const PrivacyHint = (): VNode | null =>
  firm.privacyUrl ? (
    <p class="small">
      {t.dataUse} <LegalLink url={firm.privacyUrl} text={t.privacy} />
    </p>
  ) : null;
