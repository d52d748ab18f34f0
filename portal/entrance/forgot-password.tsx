import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api } from "../api/api.ts";
import { Form } from "../ui/form.tsx";
import { Done, Door, Email } from "./parts.tsx";
import { explain, t } from "./words.ts";

export default function ForgotPassword(): VNode {
  const [isSent, setSent] = useState(false);
  return (
    <Door title={t.forgot} below={!isSent && <a href="/app/login">{t.logIn}</a>}>
      {isSent ? (
        <Done text={t.resetSent} />
      ) : (
        <Form
          submit={t.sendLink}
          explain={explain}
          onSubmit={({ text }) =>
            api.post("/auth/forgot-password", { body: { email: text("email") } })
          }
          onDone={() => setSent(true)}
        >
          <Email />
        </Form>
      )}
    </Door>
  );
}
