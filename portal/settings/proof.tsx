/** Changes of the login ask for the password again, and for the second factor if there is one. */
import type { VNode } from "preact";
import { useApi } from "../api/hooks.ts";
import { Field } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { t } from "./words.ts";

export const CurrentPassword = (): VNode => (
  <Field
    name="currentPassword"
    label={t.currentPassword}
    type="password"
    autocomplete="current-password"
  />
);

export function Proof(): VNode {
  const hasSecond = useApi("/users/me/second-factor").data?.enabled;
  return (
    <>
      <CurrentPassword />
      {hasSecond && <Field name="code" label={t.code} autocomplete="one-time-code" />}
    </>
  );
}

export const proofOf = ({
  exact,
  optional,
}: Values): { currentPassword: string; code: string | undefined } => ({
  currentPassword: exact("currentPassword"),
  code: optional("code"),
});
