//! What can be typed where a record is written by its form.

use std::path::PathBuf;

use clap::Args;

/// What is typed after each of these verbs.
#[derive(Args, Clone, Debug)]
pub struct FormArgs {
    /// The form, filled in, as TOML
    #[arg(required_unless_present = "example")]
    pub form: Option<PathBuf>,
    /// Print the form, filled in as an example
    #[arg(long)]
    pub example: bool,
    /// What the example has in a field; may be given several times
    #[arg(long = "set", value_name = "FIELD=VALUE", requires = "example")]
    pub values: Vec<String>,
    /// When it happened, such as 2017-10-19T15:00:00Z [default: now]
    #[arg(long, value_name = "TIME")]
    pub at: Option<String>,
    /// Who signs as well; an id is only needed where several could; may be given several times
    #[arg(long = "with", value_name = "ROLE[=ID]")]
    pub others: Vec<String>,
    /// Sign nothing, and write the record to a file for all its signers
    #[arg(long)]
    pub unsigned: bool,
}
