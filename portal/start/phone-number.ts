/**
 * Finds the first phone number in a building's contact line, such as "Linden Ltd, +49 (0)30 901820, Mon–Fri 9–17".
 * A number has at least seven digits, which a postcode lacks. Opening hours such as "9-17" end the number.
 */
export const findPhoneNumber = (contact: string): string | undefined =>
  contact
    .replace(/(?<![\d-])\d\d?([:.]\d\d)? ?[-–] ?\d\d?([:.]\d\d)?(?![\d-])|24\/7/g, ";")
    .match(/\+?\(?\d[\d() /.-]{5,30}/g)
    ?.map((candidate) => candidate.replace("(0)", "").replace(/[^+\d]/g, ""))
    .find((number) => /^\+?\d{7,15}$/.test(number));
