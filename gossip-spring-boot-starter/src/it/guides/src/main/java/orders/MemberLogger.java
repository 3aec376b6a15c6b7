package orders;

// docs: class MemberLogger
