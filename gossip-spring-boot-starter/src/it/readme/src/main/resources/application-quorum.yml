# docs: quorum: 3
