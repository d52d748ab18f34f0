/**
 * The MongoDB error codes that are caused by the document or the command itself, so that a retry would fail in the same
 * way. The names and numbers are from MongoDB's `src/mongo/base/error_codes.yml`, except for the last group, which has
 * no official names.
 *
 * Codes that the server's state can also cause are left out: 1 InternalError, 8 UnknownError, 20 IllegalOperation, 26
 * NamespaceNotFound and 96 OperationFailed.
 */
const CODES = {
  // Invalid values.
  BadValue: 2,
  FailedToParse: 9,
  UnsupportedFormat: 12,
  TypeMismatch: 14,
  Overflow: 15,
  InvalidLength: 16,
  InvalidBSON: 22,
  NotSingleValueField: 54,
  InvalidDBRef: 55,
  NotExactValueField: 111,
  DurationOverflow: 159,
  InvalidUUID: 207,
  ConversionFailure: 241,
  InvalidBSONType: 357,
  NonConformantBSON: 378,
  // Documents that can't be stored.
  InvalidIdField: 53,
  DocTooLargeForCapped: 116,
  DocumentValidationFailure: 121,
  CannotIndexParallelArrays: 171,
  CannotBuildIndexKeys: 201,
  CannotGrowDocumentInCappedNamespace: 10003,
  BSONObjectTooLarge: 10334,
  DuplicateKey: 11000,
  KeyTooLong: 17280,
  // Field paths that are invalid, or that don't fit the document's structure.
  CannotMutateObject: 10,
  EmptyArrayOperation: 21,
  PathNotViable: 28,
  NonExistentPath: 29,
  InvalidPath: 30,
  CannotBackfillArray: 34,
  ConflictingUpdateOperators: 40,
  DollarPrefixedFieldName: 52,
  EmptyFieldName: 56,
  DottedFieldName: 57,
  ShardKeyNotFound: 61,
  ImmutableField: 66,
  // Invalid commands, or commands not allowed in a transaction.
  InvalidOptions: 72,
  InvalidNamespace: 73,
  InvalidPipelineOperator: 168,
  MaxSubPipelineDepthExceeded: 232,
  OperationNotSupportedInTransaction: 263,
  IDLDuplicateField: 40413,
  IDLFailedToParse: 40414,
  IDLUnknownField: 40415,
  // A single operation or transaction exceeds a limit of memory or size.
  ExceededMemoryLimit: 146,
  TransactionTooLarge: 257,
  QueryExceededMemoryLimitNoDiskUseAllowed: 292,
  TransactionTooLargeForCache: 388,
  // MongoDB's internal assertions, which have only a number. The names here are our own.
  UpdatedDocumentTooLarge: 17419,
  UpsertedDocumentTooLarge: 17420,
  UnknownExpression: 31325,
  UnknownStage: 40324,
  PathCollision: 31249,
  InvalidRegularExpression: 51108,
  InvalidGeometry: 16755,
} as const;

export const DATA_ERRORS: ReadonlySet<unknown> = new Set(Object.values(CODES));
