import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { Form, type Values } from "../ui/form.tsx";
import { Done, Door, fromLink, Incomplete } from "./parts.tsx";
import { explain } from "./words.ts";

interface Props {
  title: string;
  submit: string;
  /** @returns what to tell the person */
  use: (token: string, values: Values) => Promise<string>;
  children?: ComponentChildren;
}

/** The view behind a link with a token, which is used at a click and not before. */
export function MailedLink({ title, submit, use, children }: Props): VNode {
  const [told, setTold] = useState("");
  const token = fromLink("token");
  const form = token ? (
    <Form
      submit={submit}
      explain={explain}
      onSubmit={async (values) => setTold(await use(token, values))}
    >
      {children}
    </Form>
  ) : (
    <Incomplete />
  );
  return <Door title={title}>{told ? <Done text={told} /> : form}</Door>;
}
