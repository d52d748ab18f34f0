/**
 * The fields that confirm a change of the login settings: the current password, and the second factor if the user has
 * one.
 */
import type { VNode } from "preact";
import { useApi } from "../api/hooks.ts";
import { Field } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { t } from "./words.ts";

export const CurrentPassword = (): VNode => (
  <Field
    name="currentPassword"
    label={t.currentPassword}
    type="password"
    autocomplete="current-password"
  />
);

export function ReauthenticationFields(): VNode {
  const hasSecondFactor = useApi("/users/me/second-factor").data?.enabled;
  return (
    <>
      <CurrentPassword />
      {hasSecondFactor && (
        <Field name="code" label={t.code} autocomplete="one-time-code" />
      )}
    </>
  );
}

export const readCredentials = ({
  rawText,
  optional,
}: FormValues): { currentPassword: string; code: string | undefined } => ({
  currentPassword: rawText("currentPassword"),
  code: optional("code"),
});
