import type { ComponentChildren, VNode } from "preact";
import { LANGUAGES, language, locale } from "../language/language.ts";
import { setLocale } from "../language/texts.ts";
import { Field } from "../ui/fields.tsx";
import { Card, Page } from "../ui/page.tsx";
import { t } from "./words.ts";

/** Tokens and codes are in the fragment, so that no server logs them. */
export const fromLink = (name: "token" | "code"): string =>
  new URLSearchParams(location.hash.slice(1)).get(name) ?? "";

/** What a new account takes from its browser. */
export const here = (): { locale: string; timeZone: string } => ({
  locale: locale(),
  timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone,
});

export const Door = (props: {
  title: string;
  below?: ComponentChildren;
  children: ComponentChildren;
}): VNode => (
  <Page title={props.title}>
    <Card>{props.children}</Card>
    {props.below}
    <div class="d-flex justify-content-center gap-1 mt-3">
      {Object.entries(LANGUAGES).map(([code, name]) => (
        <button
          key={code}
          type="button"
          lang={code}
          class={`btn btn-sm btn-secondary ${code === language() ? "active" : ""}`}
          aria-pressed={code === language()}
          onClick={() => setLocale(code)}
        >
          {name}
        </button>
      ))}
    </div>
  </Page>
);

/** The end of a step outside the login. */
export const Done = ({ text }: { text: string }): VNode => (
  <>
    <p role="status">{text}</p>
    <a class="btn btn-primary" href="/app/">
      {t.goOn}
    </a>
  </>
);

export const Incomplete = (): VNode => (
  <p class="alert alert-danger mb-0" role="alert">
    {t.incomplete}
  </p>
);

export const Email = (): VNode => (
  <Field name="email" label={t.email} type="email" autocomplete="username" />
);

export const NewPassword = (): VNode => (
  <Field
    name="password"
    label={t.newPassword}
    help={t.passwordHelp}
    type="password"
    autocomplete="new-password"
    minLength={12}
    maxLength={128}
  />
);

export const Name = ({ initial }: { initial?: string | undefined }): VNode => (
  <Field name="displayName" label={t.name} initial={initial} autocomplete="name" />
);
