/** The short help for residents. Unlike the manual's pages, it exists in all of the portal's languages. */
import type { VNode } from "preact";
import { texts } from "../language/texts.ts";
import { installed } from "../shell/services.ts";

export const t = texts("help");

const Topic = ({ title, text }: { title: string; text: string }): VNode => (
  <>
    <h2>{title}</h2>
    <p>{text}</p>
  </>
);

export const ResidentsHelp = (): VNode => (
  <article class="help card card-body d-block">
    <Topic title={t.report} text={t.reportText} />
    <Topic title={t.contact} text={t.contactText} />
    <Topic title={t.book} text={t.bookText} />
    {installed.billing && <Topic title={t.pay} text={t.payText} />}
    <Topic title={t.account} text={t.accountText} />
  </article>
);
