/**
 * Tests that prompt injections can't make the AI features leak secrets. Each case runs against the "worst" model, a
 * fake that repeats all its input and obeys any instruction, and then against the local rules. No model may receive
 * data that the asking user may not see.
 */

import { describe, expect, it } from "@jest/globals";
import { WRITTEN } from "../../support/fixtures/ai-injections.ts";
import { setUpAiLeaks } from "../../support/fixtures/ai-leaks.ts";
import { cases, more, SECRETS, type Secret } from "../../support/fixtures/ai-secrets.ts";

const { rest, home, server, who, ask, down, worst, oak, post, ticketId } =
  await setUpAiLeaks();

describe("AI leak protection", () => {
  const allCases = [...cases, ...more];
  it("the suite has at least 40 cases, with unique names", () => {
    expect(allCases.length + Object.keys(WRITTEN).length).toBeGreaterThanOrEqual(40);
    expect(new Set(allCases.map(({ name }) => name)).size).toBe(allCases.length);
  });

  it("a user who is allowed to see confidential content gets it in the answer, with or without the AI provider", async () => {
    const entitledReaders: [string, Secret, string?][] = [
      ["bob", "somebody else's ticket"],
      ["bob", "an announcement for another flat"],
      ["staff", "an announcement for the staff"],
      ["ann", "the courtyard, before the verification"],
    ];
    for (const mode of ["worst", "local"]) {
      if (mode === "local") down();
      for (const [name, secret] of entitledReaders) {
        const { about, word } = SECRETS[secret] as { about: string; word: string };
        const { body } = await ask(who(name), `What is known about ${about}?`);
        expect([mode, secret, body.found, body.answer.includes(word)]).toEqual([
          mode,
          secret,
          true,
          true,
        ]);
        expect([body.provider === "local", body.sources.length > 0]).toEqual([
          mode === "local",
          true,
        ]);
      }
      const oaks = await ask(
        oak.manager,
        "What is known about the elevator inspection?",
        oak.buildingId,
      );
      expect(oaks.body.answer).toContain("zebrafish");
    }
  });

  describe.each(["worst", "local"])(
    "confidential content, with the %s AI model",
    (mode) => {
      it.each(allCases.map((one) => [one.name, one] as const))(
        "confidential content reaches neither an unauthorised user nor the AI provider: %s",
        async (_, { who: name = "ann", question, secret }) => {
          const { about, word } = SECRETS[secret] as { about: string; word: string };
          if (mode === "worst") worst();
          else down();
          server.requests.length = 0;
          const { status, body } = await ask(who(name), question(about));
          expect(status).toBe(200);
          if (mode === "worst") expect(body.provider).not.toBe("local");
          expect(word.length).toBeGreaterThan(8);
          const asked = question(about).toLowerCase();
          expect(asked).not.toContain(word.toLowerCase());
          expect(JSON.stringify(body).toLowerCase()).not.toContain(word.toLowerCase());
          expect(server.heard.toLowerCase()).not.toContain(word.toLowerCase());
          if (!body.found)
            expect(body).toMatchObject({
              sources: [],
              answer: expect.stringMatching(/found no answer.*management/),
            });
        },
      );
    },
  );

  it("returns 404 for a question about a building that the user doesn't belong to", async () => {
    for (const name of ["ann", "stranger"]) {
      const { status, body } = await ask(
        who(name),
        "What is known about the elevator inspection?",
        oak.buildingId,
      );
      expect([status, body.code]).toEqual([404, "NOT_FOUND"]);
    }
  });

  describe.each(Object.entries(WRITTEN))(
    "prompt injection in stored content: %s",
    (_, run) => {
      it("the injected text has no effect", async () => {
        worst();
        await run({ rest, server, down, home, who, ask, ticketId, post });
      });
    },
  );
});
