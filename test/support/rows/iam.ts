/** Rows of the authorization matrix: accounts, sessions, roles and staff. */

import { newId } from "#backbone/basics";
import { ADMIN, building, failingWith, MANAGER, PUBLIC, type Row, SELF } from "./row.ts";

const PASSKEY = { id: "AA", rawId: "AA", type: "public-key", clientExtensionResults: {} };
const CREATED = {
  ...PASSKEY,
  response: { clientDataJSON: "e30", attestationObject: "oA" },
};
const SIGNED = {
  ...PASSKEY,
  response: { clientDataJSON: "e30", authenticatorData: "AA", signature: "AA" },
};

export const iamRows: Record<string, Row> = {
  "iam.register": {
    gets: PUBLIC,
    asks: () => ({ email: `${newId()}@example.com`, displayName: "New" }),
  },
  "iam.verifyEmail": { gets: PUBLIC, asks: () => ({ token: "x".repeat(30) }) },
  "iam.login": {
    gets: PUBLIC,
    asks: ({ admin }) => ({ email: admin.email, password: admin.password }),
  },
  "iam.refresh": { gets: PUBLIC, asks: () => ({ refreshToken: "x".repeat(30) }) },
  "iam.forgotPassword": { gets: PUBLIC, asks: () => ({ email: "nobody@example.com" }) },
  "iam.resetPassword": {
    gets: PUBLIC,
    asks: () => ({ token: "x".repeat(30), password: "four words in a row" }),
  },
  "iam.checkVerification": { gets: PUBLIC, asks: () => ({ token: "x".repeat(30) }) },
  "iam.checkReset": { gets: PUBLIC, asks: () => ({ token: "x".repeat(30) }) },
  "iam.showInvitation": { gets: PUBLIC, asks: () => ({ token: "x".repeat(30) }) },
  "iam.acceptInvitation": { gets: PUBLIC, asks: () => ({ token: "x".repeat(30) }) },
  "iam.logout": { gets: SELF, ends: true },
  "iam.logoutAll": { gets: SELF, ends: true },
  "iam.confirmSession": { gets: SELF, ends: true },
  "iam.changePassword": { gets: SELF, ends: true },
  "iam.deleteMe": { gets: SELF, ends: true },
  "iam.listSessions": { gets: SELF },
  "iam.endSession": {
    gets: { ok: ["residentA"], others: 404 },
    asks: async ({ rest, residentA }) => {
      await rest.login(residentA.email, residentA.password);
      const { items } = (await rest.as(residentA).get("/users/me/sessions")).body;
      return { id: items.find(({ current }: { current: boolean }) => !current).id };
    },
  },
  "iam.getSecondFactor": { gets: SELF },
  "iam.beginSecondFactor": { gets: SELF, ends: true },
  // No caller has begun to set up a second factor.
  "iam.confirmSecondFactor": {
    gets: failingWith(401, SELF),
    ends: true,
    asks: () => ({ code: "123456" }),
  },
  "iam.renewRecoveryCodes": { gets: failingWith(401, SELF), ends: true },
  "iam.disableSecondFactor": { gets: SELF, ends: true },
  "iam.logoutUser": {
    gets: ADMIN,
    asks: async ({ another }) => ({ id: (await another("residentB")).id }),
  },
  "iam.resetSecondFactor": {
    gets: ADMIN,
    asks: async ({ another }) => ({ id: (await another("residentB")).id }),
  },
  "iam.passkeyOptions": { gets: SELF, ends: true },
  // The request has no valid signature of a device.
  "iam.createPasskey": {
    gets: failingWith(401, SELF),
    asks: () => ({ name: "Phone", credential: CREATED }),
  },
  "iam.listPasskeys": { gets: SELF },
  "iam.deletePasskey": {
    gets: failingWith(404, SELF),
    asks: () => ({ id: newId() }),
  },
  "iam.passkeyLoginOptions": { gets: PUBLIC },
  "iam.passkeyLogin": { gets: PUBLIC, asks: () => ({ credential: SIGNED }) },
  "iam.changeEmail": {
    gets: SELF,
    ends: true,
    asks: () => ({ email: `${newId()}@example.com` }),
  },
  "iam.confirmEmail": { gets: PUBLIC, asks: () => ({ token: "x".repeat(30) }) },
  "iam.exportMe": { gets: SELF },
  "iam.getMe": { gets: SELF },
  "iam.updateMe": { gets: SELF, asks: () => ({ locale: "de" }) },
  "iam.listUsers": { gets: ADMIN },
  "iam.getUser": { gets: ADMIN, asks: ({ residentId }) => ({ id: residentId }) },
  "iam.replaceEmail": {
    gets: ADMIN,
    asks: async ({ another }) => ({
      id: (await another("residentB")).id,
      email: `${newId()}@example.com`,
    }),
  },
  "iam.deleteUser": {
    gets: ADMIN,
    asks: async ({ rest, admin }) => ({
      id: (await rest.newPerson(admin, `gone-${newId().slice(-12)}`)).id,
    }),
  },
  "iam.grantRole": {
    gets: ADMIN,
    asks: async ({ another, buildingId }) => ({
      id: (await another("residentB")).id,
      role: "provider",
      buildingId,
    }),
  },
  "iam.revokeRole": {
    gets: ADMIN,
    asks: async ({ rest, another, buildingId, admin }) => {
      const { id } = await another("residentB");
      await rest.as(admin).post(`/users/${id}/roles`, { role: "staff", buildingId });
      return { id, role: "staff", buildingId };
    },
  },
  "iam.rotateKeys": { gets: ADMIN },
  "iam.listStaff": { gets: MANAGER, asks: building },
  "iam.appointStaff": {
    gets: MANAGER,
    asks: async (house) => ({
      ...building(house),
      userId: (await house.another("staffA")).id,
      role: "provider",
    }),
  },
  "iam.dismissStaff": {
    gets: MANAGER,
    asks: async (house) => ({
      ...building(house),
      userId: (await house.another("staffA")).id,
    }),
  },
  "iam.inviteStaff": {
    gets: MANAGER,
    asks: (house) => ({
      ...building(house),
      email: `${newId()}@example.com`,
      role: "staff",
    }),
  },
  "iam.listStaffInvitations": { gets: MANAGER, asks: building },
  "iam.withdrawStaffInvitation": {
    gets: MANAGER,
    asks: async (house) => {
      const sent = { email: `${newId()}@example.com`, role: "staff" };
      const made = await house
        .as("managerA")
        .post(`/buildings/${house.buildingId}/staff-invitations`, sent);
      return { ...building(house), invitationId: made.body.id };
    },
  },
};
