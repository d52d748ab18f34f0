import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import schema from "../../services/iam/iam.service.ts";
import { residentVerified } from "../support/services/events.ts";
import { setUpService } from "../support/services/service.ts";

const iam = await setUpService(schema, {
  env: { ADMIN_PASSWORD: "correct horse battery" },
});
const password = "seven quiet owls in a barn";
const register = (email: string) =>
  iam.call("iam.register", { email, password, displayName: "Ann Oak" });

it("registers a person, who logs in with a verified address", async () => {
  const email = "ann@example.com";
  const { id: userId } = await register(email);
  expect(await iam.published("user.created", { email })).toMatchObject([{ userId }]);
  const { token } = await iam.call("iam.verificationToken", { userId });
  await iam.call("iam.verifyEmail", { token });
  const { accessToken } = await iam.call("iam.login", { email, password });
  expect(await iam.call("iam.authenticate", { token: accessToken })).toMatchObject({
    userId,
  });
});

it("follows a residency, also if an older event comes late", async () => {
  const { id: userId } = await register("ben@example.com");
  const home = { buildingId: newId(), unitId: newId() };
  const verified = residentVerified({ userId, ...home });
  await iam.deliver("resident.verified", verified);
  expect(await iam.call("iam.getActor", { userId })).toMatchObject({
    memberships: [home],
  });

  const { residencyId } = verified;
  await iam.deliver("resident.unverified", {
    residencyId,
    userId,
    ...home,
    reason: "ended",
    actorId: userId,
    version: 2,
  });
  await iam.deliver("resident.verified", verified);
  expect(await iam.call("iam.getActor", { userId })).toMatchObject({ memberships: [] });
});
