// Generated from en.json by `npm run messages`.
export type Messages = {
  "codeSheet": {
    "title": string;
    "intro": string;
    "orType": (values: { address: string | number }) => string;
    "until": (values: { day: string | number }) => string;
    "keep": string;
    "personal": (values: { unit: string | number }) => string;
    "keepPersonal": string;
  };
  "danger/electricity": {
    "name": string;
    "now": string;
  };
  "danger/entrance": {
    "name": string;
    "now": string;
  };
  "danger/falling": {
    "name": string;
    "now": string;
  };
  "danger/fire": {
    "name": string;
    "now": string;
  };
  "danger/gas": {
    "name": string;
    "now": string;
  };
  "danger/medical": {
    "name": string;
    "now": string;
  };
  "danger/other": {
    "name": string;
    "now": string;
  };
  "danger/trapped": {
    "name": string;
    "now": string;
  };
  "danger/violence": {
    "name": string;
    "now": string;
  };
  "danger/water": {
    "name": string;
    "now": string;
  };
  "earnings": {
    "title": string;
    "none": string;
    "day": string;
    "job": string;
    "status": string;
    "amount": string;
    "commission": string;
    "net": string;
    "total": string;
    "until": (values: { to: string | number }) => string;
    "span": (values: { from: string | number; to: string | number }) => string;
    "omitted": (values: { count: number }) => string;
    "overpaid": (values: { sum: string | number }) => string;
  };
  "earnings/states": {
    "held": string;
    "payable": string;
    "stopped": string;
    "paid_out": string;
    "returned": string;
  };
  "formats": {
    "locale": string;
    "day": string;
    "yourTime": string;
  };
  "invoice": {
    "invoice": string;
    "creditNote": string;
    "date": string;
    "due": string;
    "period": string;
    "taxId": string;
    "corrects": string;
    "text": string;
    "quantity": string;
    "unitPrice": string;
    "taxRate": string;
    "amount": string;
    "net": string;
    "tax": (values: { rate: string | number }) => string;
    "total": string;
    "paid": (values: { amount: string | number }) => string;
    "transfer": (values: { amount: string | number; due: string | number }) => string;
    "iban": string;
    "reference": string;
    "settled": (values: { amount: string | number }) => string;
    "previousBalance": (values: { amount: string | number }) => string;
    "notIncluded": string;
    "previousCredit": (values: { amount: string | number }) => string;
    "scan": string;
    "otherDays": (values: { fee: string | number }) => string;
    "refund": string;
    "formerResident": string;
    "formerProvider": string;
    "cancellationFee": (values: { work: string | number }) => string;
    "reminderFee": (values: { level: string | number; invoice: string | number }) => string;
    "onBehalf": (values: { house: string | number; provider: string | number }) => string;
    "page": (values: { page: string | number; pages: string | number }) => string;
    "feeDisproved": string;
    "flat": (values: { name: string | number }) => string;
  };
  "invoice/untaxed": {
    "Z": string;
    "E": string;
    "AE": string;
    "O": string;
  };
  "journal": {
    "opening": string;
    "writeOff": string;
    "payment": string;
    "repayment": string;
    "returned": string;
    "bankFee": string;
    "cash": string;
    "withdrawn": string;
    "providerFee": string;
    "dispute": string;
    "providerPayout": string;
    "providerOther": string;
  };
  "mail": {
    "greeting": (values: { hasName: string | boolean; name: string | number }) => string;
    "priority": (values: { priority: string | number }) => string;
    "open": string;
    "unsubscribe": (values: { url: string | number }) => string;
    "imprint": string;
    "privacy": string;
  };
  "mail/digest": {
    "title": (values: { count: number }) => string;
    "intro": string;
  };
  "mail/labels": {
    "building": string;
    "ticket": string;
    "place": string;
    "priority": string;
    "solveBy": string;
    "deferredUntil": string;
    "time": string;
    "price": string;
    "amount": string;
    "purpose": string;
    "period": string;
    "invoice": string;
    "payee": string;
    "iban": string;
    "reference": string;
    "reason": string;
  };
  "mail/links": {
    "portal": string;
    "ticket": string;
    "booking": string;
    "invoice": string;
    "pdf": string;
    "security": string;
    "verifyEmail": string;
    "resetPassword": string;
    "confirmEmail": string;
    "join": string;
    "unsubscribe": string;
  };
  "mail/sentences": {
    "thanksForReport": string;
    "reported": (values: { hasName: string | boolean; name: string | number }) => string;
    "assignIt": string;
    "answerReporter": string;
    "commented": (values: { hasName: string | boolean; name: string | number }) => string;
    "answerInTicket": string;
    "reopenBy": (values: { time: string | number }) => string;
    "catchUp": string;
    "payBooking": (values: { sum: string | number; time: string | number }) => string;
    "awaitApproval": string;
    "cancelIfAway": string;
    "bookAgain": string;
    "approveBefore": (values: { time: string | number }) => string;
    "refund": (values: { sum: string | number }) => string;
    "creditNoteFollows": string;
    "invoiceIsPaid": string;
    "invoiceIsDue": string;
    "transfer": (values: { date: string | number }) => string;
    "partlySettled": (values: { sum: string | number }) => string;
    "transferNow": string;
    "jobInvoiced": string;
    "jobCancelledWithFee": string;
    "pdf": string;
    "payAgain": string;
    "makeOffer": string;
    "offerEnds": (values: { time: string | number }) => string;
    "customerPaysBy": (values: { time: string | number }) => string;
    "jobOnAccount": string;
    "jobIsPaid": string;
    "acceptBy": (values: { time: string | number }) => string;
    "decideCase": string;
    "dueDebt": (values: { what: string | number; date: string | number; sum: string | number }) => string;
    "sentPhoto": (values: { hasName: string | boolean; name: string | number }) => string;
  };
  "names": {
    "formerResident": string;
  };
  "notifications/account_overdue": {
    "title": (values: { hasLevel: string | boolean; level: string | number; overdue: string | number }) => string;
    "body": (values: { overdue: string | number; hasFee: string | boolean; fee: string | number }) => string;
  };
  "notifications/address_dead": {
    "title": (values: { channel: string | boolean }) => string;
    "body": (values: { address: string | number }) => string;
  };
  "notifications/already_registered": {
    "title": string;
    "body": (values: { displayName: string | number }) => string;
  };
  "notifications/announcement": {
    "title": (values: { title: string | number }) => string;
    "body": (values: { text: string | number }) => string;
    "email": (values: { text: string | number; hasBuilding: string | boolean; building: string | number }) => string;
  };
  "notifications/booking_cancelled": {
    "title": (values: { resource: string | number }) => string;
    "body": (values: { when: string | number; hasReason: string | boolean; reason: string | number; hasRefund: string | boolean; refund: string | number }) => string;
  };
  "notifications/booking_created": {
    "title": (values: { resource: string | number; status: string | boolean }) => string;
    "body": (values: { when: string | number }) => string;
  };
  "notifications/booking_moved": {
    "title": (values: { resource: string | number }) => string;
    "body": (values: { when: string | number }) => string;
  };
  "notifications/booking_offered": {
    "title": (values: { resource: string | number }) => string;
    "body": (values: { when: string | number; until: string | number }) => string;
  };
  "notifications/booking_series_created": {
    "title": (values: { count: string | number; resource: string | number; status: string | boolean }) => string;
    "body": (values: { when: string | number; lastAt: string | number }) => string;
  };
  "notifications/booking_status_changed": {
    "title": (values: { isReopened: string | boolean; resource: string | number; isClosed: string | boolean; status: string | boolean }) => string;
    "body": (values: { hasReason: string | boolean; when: string | number; reason: string | number; isClosed: string | boolean; status: string | boolean; isReopened: string | boolean }) => string;
  };
  "notifications/booking_to_approve": {
    "title": (values: { resource: string | number }) => string;
    "body": (values: { when: string | number }) => string;
  };
  "notifications/building_assigned": {
    "title": (values: { building: string | number }) => string;
    "body": string;
  };
  "notifications/claim_to_decide": {
    "title": string;
    "body": (values: { hasName: string | boolean; name: string | number; hasUnit: string | boolean; unit: string | number }) => string;
  };
  "notifications/comment_created": {
    "title": (values: { hasName: string | boolean; name: string | number; title: string | number }) => string;
    "body": (values: { text: string | number }) => string;
  };
  "notifications/comment_status_changed": {
    "title": (values: { to: string | boolean; isDecided: string | boolean }) => string;
    "body": (values: { hasNote: string | boolean; note: string | number; to: string | boolean; isDecided: string | boolean }) => string;
  };
  "notifications/danger_advice": {
    "title": (values: { danger: string | number }) => string;
    "body": (values: { advice: string | number; number: string | number }) => string;
  };
  "notifications/danger_alert": {
    "title": (values: { number: string | number; title: string | number }) => string;
    "body": (values: { danger: string | number; hasPlace: string | boolean; place: string | number }) => string;
  };
  "notifications/access_checked": {
    "title": (values: { building: string | number }) => string;
    "body": (values: { hasName: string | boolean; name: string | number; status: string | boolean }) => string;
  };
  "notifications/deputy_ended": {
    "title": (values: { buildings: string | number }) => string;
    "body": (values: { hasName: string | boolean; name: string | number }) => string;
  };
  "notifications/deputy_named": {
    "title": (values: { buildings: string | number }) => string;
    "body": (values: { from: string | number; to: string | number; hasName: string | boolean; name: string | number }) => string;
  };
  "notifications/document_expiring": {
    "title": (values: { name: string | number }) => string;
    "body": (values: { expiresAt: string | number }) => string;
  };
  "notifications/document_published": {
    "title": (values: { isNew: string | boolean; title: string | number }) => string;
    "body": (values: { hasText: string | boolean; text: string | number; hasBuilding: string | boolean; building: string | number }) => string;
    "email": (values: { hasText: string | boolean; text: string | number; hasBuilding: string | boolean; building: string | number }) => string;
  };
  "notifications/email_change_new": {
    "title": string;
    "body": (values: { expiresAt: string | number; link: string | number }) => string;
  };
  "notifications/email_change_old": {
    "title": string;
    "body": (values: { hasLink: string | boolean; displayName: string | number; email: string | number; expiresAt: string | number; link: string | number }) => string;
  };
  "notifications/emergency": {
    "title": (values: { title: string | number }) => string;
    "body": (values: { text: string | number }) => string;
    "email": (values: { text: string | number; hasBuilding: string | boolean; building: string | number }) => string;
    "sms": (values: { title: string | number; text: string | number }) => string;
  };
  "notifications/fees_blocked": {
    "title": (values: { plan: string | number; period: string | number }) => string;
    "body": (values: { code: string | boolean }) => string;
  };
  "notifications/fees_charged": {
    "title": (values: { isIssued: string | boolean; plan: string | number; period: string | number }) => string;
    "body": (values: { isIssued: string | boolean; invoices: string | number; total: string | number; open: number }) => string;
  };
  "notifications/fees_outdated": {
    "title": string;
    "body": (values: { invoices: string | number }) => string;
  };
  "notifications/incident_resolved": {
    "title": (values: { title: string | number }) => string;
    "body": (values: { text: string | number }) => string;
  };
  "notifications/household_to_decide": {
    "title": (values: { unit: string | number; building: string | number }) => string;
    "body": (values: { unit: string | number }) => string;
  };
  "notifications/invitation": {
    "title": (values: { building: string | number; unit: string | number }) => string;
    "body": (values: { building: string | number; unit: string | number; expiresAt: string | number; link: string | number }) => string;
  };
  "notifications/invitations_lapsed": {
    "title": (values: { building: string | number }) => string;
    "body": (values: { hasUnits: string | boolean; units: string | number }) => string;
  };
  "notifications/invoice_issued": {
    "title": (values: { status: string | boolean; number: string | number; total: string | number }) => string;
    "body": (values: { status: string | boolean; total: string | number; hasDueAt: string | boolean; dueAtDay: string | number }) => string;
  };
  "notifications/invoice_overdue": {
    "title": (values: { hasLevel: string | boolean; level: string | number; number: string | number }) => string;
    "body": (values: { hasFee: string | boolean; rest: string | number; dueAtDay: string | number; fee: string | number }) => string;
  };
  "notifications/job_booked": {
    "title": (values: { title: string | number }) => string;
    "body": (values: { when: string | number }) => string;
  };
  "notifications/job_move_proposed": {
    "title": (values: { title: string | number }) => string;
    "body": (values: { when: string | number }) => string;
  };
  "notifications/job_moved": {
    "title": (values: { title: string | number }) => string;
    "body": (values: { when: string | number }) => string;
  };
  "notifications/job_status_changed": {
    "title": (values: { title: string | number; status: string | boolean; hasReduction: string | boolean; reduction: string | number }) => string;
    "body": (values: { when: string | number; hasReason: string | boolean; reason: string | number }) => string;
  };
  "notifications/job_to_decide": {
    "title": (values: { title: string | number }) => string;
    "body": (values: { when: string | number; hasName: string | boolean; name: string | number; hasReason: string | boolean; reason: string | number }) => string;
  };
  "notifications/listing_status_changed": {
    "title": (values: { title: string | number; to: string | boolean }) => string;
    "body": (values: { to: string | boolean }) => string;
  };
  "notifications/listing_to_review": {
    "title": (values: { title: string | number }) => string;
    "body": string;
  };
  "notifications/login_deleted": {
    "title": (values: { unit: string | number }) => string;
    "body": (values: { unit: string | number; withoutFees: string | boolean }) => string;
  };
  "notifications/mention_created": {
    "title": (values: { hasName: string | boolean; name: string | number }) => string;
    "body": (values: { hasTitle: string | boolean; title: string | number }) => string;
  };
  "notifications/message_sent": {
    "title": (values: { hasName: string | boolean; name: string | number }) => string;
    "body": (values: { hasText: string | boolean; text: string | number }) => string;
  };
  "notifications/message_status_changed": {
    "title": (values: { to: string | boolean; isDecided: string | boolean }) => string;
    "body": (values: { hasNote: string | boolean; note: string | number }) => string;
  };
  "notifications/moderation_case_created": {
    "title": (values: { contentType: string | boolean }) => string;
    "body": (values: { source: string | boolean }) => string;
  };
  "notifications/partner_decided": {
    "title": (values: { status: string | boolean }) => string;
    "body": (values: { status: string | boolean; hasName: string | boolean; name: string | number }) => string;
  };
  "notifications/partner_to_decide": {
    "title": (values: { unit: string | number }) => string;
    "body": (values: { hasName: string | boolean; name: string | number }) => string;
  };
  "notifications/payment_disputed": {
    "title": (values: { disputed: string | number }) => string;
    "body": (values: { isInquiry: string | boolean; status: string | boolean }) => string;
  };
  "notifications/payment_failed": {
    "title": (values: { asked: string | number }) => string;
    "body": (values: { reason: string | boolean }) => string;
  };
  "notifications/payment_reinstated": {
    "title": (values: { paid: string | number }) => string;
    "body": string;
  };
  "notifications/payment_returned": {
    "title": (values: { returned: string | number }) => string;
    "body": (values: { isBounce: string | boolean }) => string;
  };
  "notifications/payment_succeeded": {
    "title": (values: { paid: string | number }) => string;
    "body": string;
  };
  "notifications/payout_created": {
    "title": (values: { isByHand: string | boolean; paid: string | number }) => string;
    "body": (values: { jobs: number; isByHand: string | boolean }) => string;
  };
  "notifications/post_created": {
    "title": (values: { title: string | number }) => string;
    "body": (values: { text: string | number }) => string;
  };
  "notifications/post_status_changed": {
    "title": (values: { to: string | boolean; isDecided: string | boolean }) => string;
    "body": (values: { title: string | number; hasNote: string | boolean; note: string | number; to: string | boolean; isDecided: string | boolean }) => string;
  };
  "notifications/provider_status_changed": {
    "title": (values: { status: string | boolean }) => string;
    "body": (values: { hasReason: string | boolean; reason: string | number }) => string;
  };
  "notifications/provider_to_review": {
    "title": (values: { hasName: string | boolean; name: string | number }) => string;
    "body": string;
  };
  "notifications/quote_accepted": {
    "title": (values: { title: string | number }) => string;
    "body": string;
  };
  "notifications/quote_countered": {
    "title": (values: { hasPrice: string | boolean; title: string | number; price: string | number }) => string;
    "body": string;
  };
  "notifications/quote_offered": {
    "title": (values: { title: string | number; price: string | number }) => string;
    "body": string;
  };
  "notifications/quote_requested": {
    "title": (values: { title: string | number }) => string;
    "body": (values: { text: string | number }) => string;
  };
  "notifications/quote_status_changed": {
    "title": (values: { title: string | number; status: string | boolean }) => string;
    "body": (values: { hasReason: string | boolean; reason: string | number }) => string;
  };
  "notifications/refund_issued": {
    "title": (values: { isByBank: string | boolean; refund: string | number }) => string;
    "body": (values: { isByBank: string | boolean }) => string;
  };
  "notifications/refund_failed": {
    "title": (values: { refund: string | number }) => string;
    "body": string;
  };
  "notifications/reset_password": {
    "title": string;
    "body": (values: { expiresAt: string | number; link: string | number; token: string | number }) => string;
  };
  "notifications/choose_password": {
    "title": string;
    "body": (values: { expiresAt: string | number; link: string | number; token: string | number }) => string;
  };
  "notifications/account_changed": {
    "title": string;
    "body": (values: { change: string | boolean; isPushOff: string | boolean; remaining: string | boolean; hasPasskeys: string | boolean; passkeys: string | number; hasKeys: string | boolean; keys: string | number; hasWebhooks: string | boolean; webhooks: string | number; hasFeeds: string | boolean; feeds: string | number; link: string | number }) => string;
  };
  "notifications/account_deleted": {
    "title": string;
    "body": (values: { isByReader: string | boolean }) => string;
  };
  "notifications/iban_changed": {
    "title": (values: { hasBuilding: string | boolean; hasName: string | boolean; name: string | number; hasBefore: string | boolean; building: string | number }) => string;
    "body": (values: { hasAfter: string | boolean; after: string | number; hasBefore: string | boolean; before: string | number; hasBuilding: string | boolean; isByReader: string | boolean; hasName: string | boolean; name: string | number }) => string;
  };
  "notifications/residency_offered": {
    "title": (values: { unit: string | number; building: string | number }) => string;
    "body": string;
  };
  "notifications/residency_planned": {
    "title": (values: { building: string | number; fromDay: string | number }) => string;
    "body": string;
  };
  "notifications/resident_payment_returned": {
    "title": (values: { returned: string | number }) => string;
    "body": (values: { isBounce: string | boolean }) => string;
  };
  "notifications/resident_refund_failed": {
    "title": (values: { refund: string | number }) => string;
    "body": string;
  };
  "notifications/resident_unverified": {
    "title": (values: { hasUnit: string | boolean; unit: string | number; reason: string | boolean }) => string;
    "body": (values: { hasExplanation: string | boolean; explanation: string | number; stays: string | boolean }) => string;
  };
  "notifications/resident_verified": {
    "title": (values: { hasBuilding: string | boolean; building: string | number }) => string;
    "body": (values: { hasUnit: string | boolean; unit: string | number }) => string;
  };
  "notifications/review_status_changed": {
    "title": (values: { title: string | number; to: string | boolean }) => string;
    "body": (values: { to: string | boolean }) => string;
  };
  "notifications/earning_reduced": {
    "title": (values: { hasReduction: string | boolean; title: string | number; reduction: string | number; hasDebt: string | boolean; debt: string | number }) => string;
    "body": (values: { net: string | number; hasFrom: string | boolean; from: string | number; hasDebt: string | boolean; debt: string | number }) => string;
  };
  "notifications/review_to_check": {
    "title": (values: { title: string | number }) => string;
    "body": string;
  };
  "notifications/review_waiting": {
    "title": (values: { title: string | number }) => string;
    "body": (values: { hasFrom: string | boolean; from: string | number }) => string;
  };
  "notifications/second_factor_changed": {
    "title": string;
    "body": (values: { change: string | boolean }) => string;
  };
  "notifications/silenced": {
    "title": (values: { until: string | number }) => string;
    "body": (values: { reason: string | number }) => string;
  };
  "notifications/staff_invitation": {
    "title": (values: { building: string | number }) => string;
    "body": (values: { building: string | number; role: string | boolean; expiresAt: string | number; link: string | number }) => string;
  };
  "notifications/ticket_assigned": {
    "title": (values: { number: string | number; hasTitle: string | boolean; title: string | number }) => string;
    "body": string;
  };
  "notifications/ticket_commented": {
    "title": (values: { hasPhoto: string | boolean; number: string | number; hasTitle: string | boolean; title: string | number }) => string;
    "body": (values: { hasName: string | boolean; name: string | number; hasPhoto: string | boolean }) => string;
  };
  "notifications/ticket_created": {
    "title": (values: { number: string | number; title: string | number }) => string;
    "body": string;
  };
  "notifications/ticket_duplicate_added": {
    "title": (values: { number: string | number; into: string | number; hasTitle: string | boolean; title: string | number }) => string;
    "body": (values: { into: string | number }) => string;
  };
  "notifications/ticket_merged": {
    "title": (values: { number: string | number; into: string | number; hasTitle: string | boolean; title: string | number }) => string;
    "body": string;
  };
  "notifications/ticket_overdue": {
    "title": (values: { number: string | number; hasTitle: string | boolean; title: string | number }) => string;
    "body": (values: { clock: string | boolean; dueAt: string | number }) => string;
  };
  "notifications/ticket_reported": {
    "title": (values: { number: string | number; hasTitle: string | boolean; title: string | number }) => string;
    "body": (values: { hasName: string | boolean; name: string | number; priority: string | number }) => string;
  };
  "notifications/ticket_status_changed": {
    "title": (values: { hasMainNumber: string | boolean; number: string | number; to: string | boolean; hasTitle: string | boolean; title: string | number }) => string;
    "body": (values: { hasMainNumber: string | boolean; mainNumber: string | number; number: string | number; hasVisitAt: string | boolean; visitAt: string | number; hasResolution: string | boolean; resolution: string | number; hasReason: string | boolean; reason: string | number }) => string;
  };
  "notifications/ticket_unassigned": {
    "title": (values: { number: string | number; hasTitle: string | boolean; title: string | number }) => string;
    "body": (values: { reason: string | boolean; hasVisitAt: string | boolean; visitAt: string | number }) => string;
  };
  "notifications/verify_email": {
    "title": string;
    "body": (values: { expiresAt: string | number; link: string | number; token: string | number }) => string;
  };
  "notifications/visit_booked": {
    "title": (values: { isForUnit: string | boolean; hasName: string | boolean; name: string | number; isByStaff: string | boolean; number: string | number; hasTitle: string | boolean; title: string | number }) => string;
    "body": (values: { when: string | number; isForUnit: string | boolean; isForVisitor: string | boolean }) => string;
  };
  "notifications/visit_cancelled": {
    "title": (values: { isForUnit: string | boolean; hasName: string | boolean; name: string | number; isByStaff: string | boolean; number: string | number; hasTitle: string | boolean; title: string | number }) => string;
    "body": (values: { when: string | number }) => string;
  };
  "notifications/visit_moved": {
    "title": (values: { isForUnit: string | boolean; hasName: string | boolean; name: string | number; isByStaff: string | boolean; number: string | number; hasTitle: string | boolean; title: string | number }) => string;
    "body": (values: { when: string | number; isForUnit: string | boolean; isForVisitor: string | boolean }) => string;
  };
  "notifications/webhook_disabled": {
    "title": (values: { host: string | number }) => string;
    "body": (values: { reason: string | boolean }) => string;
  };
  "notifications/welcome": {
    "title": (values: { hasDisplayName: string | boolean; displayName: string | number }) => string;
    "body": string;
  };
  "reasons": {
    "notPaidInTime": string;
    "notPaid": string;
    "paymentCancelled": string;
    "cardDeclined": string;
    "paymentRefused": string;
    "amountTooSmall": (values: { value: string | number }) => string;
    "notConfirmedInTime": string;
    "paidAfterHold": string;
    "paidInOtherStatus": string;
    "paidTooLate": string;
    "paidAlready": string;
    "notApproved": string;
    "noCheckIn": string;
    "endedBeforeStart": string;
    "residencyEnded": string;
    "roleEnded": string;
    "timeDoesNotExist": string;
    "accountDeleted": string;
    "customerMovedOut": string;
    "providerUnavailable": string;
    "documentExpired": (values: { value: string | number }) => string;
    "workNotReported": string;
    "changesNotReported": string;
    "notDecided": string;
    "jobCancelled": (values: { value: string | number }) => string;
    "merged": (values: { value: string | number }) => string;
    "deferralEnded": string;
    "notReopened": (values: { value: string | number }) => string;
    "mergedDuplicates": (values: { value: string | number }) => string;
    "incident": (values: { value: string | number }) => string;
    "falseAlarm": string;
    "assigneeLeft": string;
    "assigneeDeleted": string;
    "serviceChanged": string;
  };
  "reminder": {
    "title": string;
    "intro": string;
    "pay": (values: { amount: string | number; due: string | number }) => string;
    "ignore": string;
    "building": string;
    "flats": (values: { count: number }) => string;
    "greeting": (values: { name: string | number }) => string;
    "payee": string;
    "questions": string;
    "closing": string;
    "onBehalf": (values: { name: string | number }) => string;
    "phone": string;
    "email": string;
  };
  "selfCheck": {
    "begunSubject": (values: { host: string | number; count: number }) => string;
    "endedSubject": (values: { host: string | number; count: number }) => string;
    "begun": (values: { host: string | number }) => string;
    "ended": (values: { host: string | number }) => string;
    "detail": (values: { detail: string | number }) => string;
    "footer": (values: { link: string | number }) => string;
  };
  "selfCheck/faults": {
    "not_ready": string;
    "no_progress": (values: { subject: string | number }) => string;
    "paused": (values: { subject: string | number }) => string;
    "disk_low": (values: { subject: string | number; amount: number }) => string;
    "backup_failed": string;
    "backup_old": (values: { amount: number }) => string;
    "dead_letters": (values: { subject: string | number; amount: number }) => string;
    "failed_jobs": (values: { subject: string | number; amount: number }) => string;
    "failing_jobs": (values: { subject: string | number; amount: number }) => string;
    "failed_events": (values: { subject: string | number; amount: number }) => string;
    "update_due": string;
    "mail_failed": string;
    "check_failed": (values: { subject: string | number }) => string;
  };
  "selfCheck/remedies": {
    "not_ready": string;
    "no_progress": string;
    "paused": string;
    "disk_low": string;
    "backup_failed": string;
    "backup_old": string;
    "dead_letters": string;
    "failed_jobs": string;
    "failing_jobs": string;
    "failed_events": string;
    "update_due": string;
    "mail_failed": string;
    "check_failed": string;
  };
  "statement": {
    "title": string;
    "day": string;
    "text": string;
    "amount": string;
    "balance": string;
    "broughtForward": string;
    "refundFailed": (values: { sum: string | number }) => string;
    "owed": string;
    "credit": string;
    "reserved": string;
    "settled": string;
    "until": (values: { to: string | number }) => string;
    "span": (values: { from: string | number; to: string | number }) => string;
  };
  "statement/kinds": {
    "invoice": string;
    "credit_note": string;
    "payment": string;
    "refund": string;
    "repayment": string;
    "return": string;
    "opening": string;
    "write_off": string;
    "job": string;
    "correction": string;
  };
  "statement/jobs": {
    "paid": string;
    "refunded": string;
    "earned": string;
    "reversed": string;
    "returned": string;
  };
  "unsubscribe": {
    "ask": (values: { topic: string | number }) => string;
    "button": string;
    "done": (values: { topic: string | number }) => string;
  };
  "unsubscribe/topics": {
    "account": string;
    "emergencies": string;
    "residency": string;
    "tickets": string;
    "bookings": string;
    "marketplace": string;
    "payments": string;
    "announcements": string;
    "messages": string;
    "mentions": string;
    "comments": string;
    "moderation": string;
    "posts": string;
  };
};
