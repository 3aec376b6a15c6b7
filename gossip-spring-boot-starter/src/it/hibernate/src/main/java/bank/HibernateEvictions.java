package bank;

// docs: class HibernateEvictions
