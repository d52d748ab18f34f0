import { api, type Input } from "../api/api.ts";
import { InputError } from "../ui/problem.tsx";
import { t } from "./words.ts";

type Credential = NonNullable<Input<"post", "/auth/passkey/login">["body"]>["credential"];

/**
 * Returns whether passkeys work on this page. They are bound to a domain name, so browsers reject them if the host is
 * an IP address.
 */
export const canUsePasskeys = (): boolean =>
  "PublicKeyCredential" in window && /[a-z]$/.test(location.hostname);

/** Lets the device sign a new challenge of the server with one of its passkeys. */
export async function signWithPasskey(): Promise<Credential> {
  const [{ startAuthentication }, { options }] = await Promise.all([
    import("@simplewebauthn/browser"),
    api.post("/auth/passkey/options"),
  ]);
  const credential = await startAuthentication({ optionsJSON: options as never }).catch(
    () => Promise.reject(new InputError(t.noPasskey)),
  );
  return credential as Credential;
}
