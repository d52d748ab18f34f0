/** A model of who has which role in one building, and of the rights that follow. It shares no code with the product. */
import type { Person } from "#harness/product";

export type Role = "manager" | "staff" | "provider";

export interface Member extends Person {
  name: string;
  roles: Set<Role>;
  /** The id of the member's appointment as a deputy, while they are one. */
  deputyId?: string;
  /** The id of the member's residency, while they are a tenant. */
  tenancyId?: string;
  /** The member's provider id in the marketplace, while the building has admitted them there. */
  providerId?: string;
}

export interface Invitation {
  to: Member;
  role: Role;
  token: string;
  isOpen: boolean;
}

export interface Order {
  /** A unique word that appears only in this order's ticket, so that tests can search for leaked text. */
  word: string;
  ticketId: string;
  quoteId: string;
  jobId: string;
  provider: Member;
  isOpen: boolean;
}

/** The current owner of the flat that the steps sell, as the management has recorded them. */
export interface Owner {
  name: string;
  contactId: string;
  login?: Member;
  residencyId?: string;
}

export interface House {
  people: Member[];
  invitations: Invitation[];
  orders: Order[];
  owner: Owner;
  /** The member whom a manager has linked to the payer account of another flat's owner. */
  linked?: Member;
}

export const isManager = (member: Member): boolean =>
  member.roles.has("manager") || member.deputyId !== undefined;
export const isStaff = (member: Member): boolean =>
  isManager(member) || member.roles.has("staff");
export const livesIn = ({ owner }: House, member: Member): boolean =>
  member.tenancyId !== undefined || owner.login === member;

export function computeExpectedRights(house: House, member: Member) {
  const isNeighbour = isStaff(member) || livesIn(house, member);
  return {
    building: isNeighbour || member.roles.has("provider"),
    post: isNeighbour,
    names: isNeighbour,
    people: isManager(member),
    invoice: isManager(member) || house.linked === member,
    orders: house.orders.map(({ provider, isOpen }) => ({
      ticket:
        isStaff(member) ||
        (provider === member && isOpen && member.roles.has("provider")),
      job: isManager(member) || provider === member,
      cancel: isOpen && (isManager(member) || provider === member),
    })),
  };
}
