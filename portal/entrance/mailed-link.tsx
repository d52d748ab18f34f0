import type { ComponentChildren, VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Form, type FormValues } from "../ui/form.tsx";
import {
  EntrancePage,
  IncompleteLinkAlert,
  readUrlFragment,
  SuccessMessage,
} from "./parts.tsx";
import { explain } from "./words.ts";

interface Props {
  title: string;
  submit: string;
  /** Sends the link's token to the server, and returns the success message to show. */
  redeemToken: (token: string, values: FormValues) => Promise<string>;
  /** If set, it is shown instead of the form, for example because the link was already used. */
  replacement?: VNode | undefined;
  children?: ComponentChildren;
}

/** A second link to the same view differs only in its fragment, so the browser would not load the page again. */
export function useReloadForNewLink(): void {
  useEffect(() => {
    const reload = (): void => location.reload();
    addEventListener("hashchange", reload);
    return () => removeEventListener("hashchange", reload);
  }, []);
}

/** The view that opens from an emailed link with a token. The token is sent only when the user clicks the button. */
export function MailedLink({
  title,
  submit,
  redeemToken,
  replacement,
  children,
}: Props): VNode {
  const [successText, setSuccessText] = useState("");
  const token = readUrlFragment("token");
  useReloadForNewLink();
  const form = token ? (
    <Form
      submit={submit}
      explain={explain}
      onSubmit={async (values) => setSuccessText(await redeemToken(token, values))}
    >
      {children}
    </Form>
  ) : (
    <IncompleteLinkAlert />
  );
  return (
    <EntrancePage title={title}>
      {successText ? (
        <SuccessMessage text={successText} />
      ) : (
        (token && replacement) || form
      )}
    </EntrancePage>
  );
}
