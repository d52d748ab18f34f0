import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api } from "../api/api.ts";
import { Form } from "../ui/form.tsx";
import { EmailField, EntrancePage, SuccessMessage } from "./parts.tsx";
import { explain, t } from "./words.ts";

export default function ForgotPassword(): VNode {
  const [isSent, setSent] = useState(false);
  return (
    <EntrancePage title={t.forgot} footer={!isSent && <a href="/app/login">{t.logIn}</a>}>
      {isSent ? (
        <SuccessMessage text={t.resetSent} />
      ) : (
        <Form
          submit={t.sendLink}
          explain={explain}
          onSubmit={({ text }) =>
            api.post("/auth/forgot-password", { body: { email: text("email") } })
          }
          onDone={() => setSent(true)}
        >
          <EmailField />
        </Form>
      )}
    </EntrancePage>
  );
}
