//! Lays the stops of a road into rows that run to the right and to the left in turn. It measures nothing, so a prerendered
//! page has the same road as the app.

/// `road.css` has a rule for each number up to this one.
const COLUMNS_MAX: usize = 9;
/// Whole titles need more room than labels, so a road without labels has only this many columns.
const COLUMNS_MIN: usize = 7;
/// This many rows fit the first screen of a laptop.
const ROWS_ON_SCREEN: usize = 4;

#[derive(Debug, PartialEq, Eq)]
pub struct StopPlace {
    pub row: usize,
    /// The position in the row, in the direction of travel.
    pub column: usize,
    /// The number of places over which the row is spread.
    pub columns: usize,
    /// The number of stops from this one to the end of its chapter or its row. A chapter's title has that much room.
    pub room: usize,
}

/// `chapters` has the number of stops in each chapter.
pub fn places(chapters: &[usize], has_labels: bool) -> Vec<StopPlace> {
    let fits = |columns: &usize| !has_labels || row_sizes(chapters, *columns).len() <= ROWS_ON_SCREEN;
    let rows = row_sizes(chapters, (COLUMNS_MIN..COLUMNS_MAX).find(fits).unwrap_or(COLUMNS_MAX));
    let mut left_in_chapter = chapters.iter().flat_map(|size| (1..=*size).rev());
    let mut places = Vec::new();
    for (row, &size) in rows.iter().enumerate() {
        // A short last row ends early, so that its stops aren't far apart.
        let columns = if row + 1 == rows.len() { size.max(COLUMNS_MIN - 2) } else { size };
        for (column, left) in (0..size).zip(&mut left_in_chapter) {
            places.push(StopPlace { row, column, columns, room: left.min(size - column) });
        }
    }
    places
}

/// A chapter that doesn't fit begins a new row, unless that would leave more than half of a row empty.
fn row_sizes(chapters: &[usize], columns: usize) -> Vec<usize> {
    let mut rows = Vec::new();
    let mut size = 0;
    for chapter in chapters {
        if size + chapter > columns && 2 * size >= columns {
            rows.push(std::mem::take(&mut size));
        }
        size += chapter;
        while size > columns {
            rows.push(columns);
            size -= columns;
        }
    }
    rows.push(size);
    rows
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_end_with_chapters_where_they_can() {
        assert_eq!(row_sizes(&[6, 3, 5, 4, 3, 4, 5, 4], 9), [9, 9, 7, 9]);
        assert_eq!(row_sizes(&[1, 20, 2], 7), [7, 7, 7, 2]);
    }

    #[test]
    fn every_stop_has_a_place_that_the_styles_know() {
        for number in 0..12 * 12 * 12 {
            let chapters = [1 + number % 12, 1 + number / 12 % 12, 1 + number / 144];
            let places = places(&chapters, number % 5 > 0);
            assert_eq!(places.len(), chapters.iter().sum::<usize>());
            for place in places {
                assert!((4..=COLUMNS_MAX).contains(&place.columns), "{chapters:?}");
                assert!(place.room > 0 && place.column + place.room <= place.columns, "{chapters:?}");
            }
        }
    }
}
